import { pluralize } from './phrases.ts'

export const tourTexts = {
  name: 'First steps',
  field: 'A word to store',
  write: 'Write',
  crash: (p: { name: string }) => `Crash ${p.name}`,
  skip: 'Skip the tour',
  skipHint: 'Go to the playground, now and on future visits',
  finish: 'Open the playground',
  onDisks: (p: { word: string; n: number }) => `${p.word}: on ${pluralize(p.n, '1 disk', `${p.n} disks`)}`,
  /** `n` counts the Raft logs that still have the write. */
  deleted: (p: { word: string; n: number }) =>
    `${p.word}: deleted${p.n === 0 ? '' : `, in ${pluralize(p.n, '1 log', `${p.n} logs`)}`}`,
  showRevisions: 'Show its revisions',
  challenge: (p: { word: string }) => `Can you make the cluster forget ${p.word}?`,
} as const
