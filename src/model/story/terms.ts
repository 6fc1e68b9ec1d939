import { pageNameToStoryRef, type StoryUrlRef } from './source.ts'

/** A location in a story: the story and the 0-based index of a step. */
export interface StoryStepRef {
  readonly source: StoryUrlRef
  readonly step: number
}

function scene(name: string): StoryStepRef {
  return { source: pageNameToStoryRef(name), step: 0 }
}

/** Creates a location in a lesson. `step` is 1-based, as in URLs. */
function lesson(id: string, step: number): StoryStepRef {
  return { source: { kind: 'lesson', id }, step: step - 1 }
}

/** The glossary terms, each with the story step that demonstrates it, or null if none does yet. */
export const GLOSSARY_TERMS = {
  member: scene('one-of-three'),
  leader: scene('write-path'),
  follower: scene('leader-dies'),
  candidate: scene('first-election'),
  vote: scene('split-vote'),
  heartbeat: scene('slow-disk'),
  'election-timeout': scene('new-leaders'),
  'pre-vote': scene('comes-back'),
  'check-quorum': lesson('the-network-breaks', 4),
  majority: scene('two-majorities'),
  quorum: scene('four'),
  term: scene('two-leaders'),
  revision: scene('time-travel'),
  version: scene('three-numbers'),
  'raft-index': scene('three-numbers'),
  log: scene('write-path'),
  entry: lesson('the-life-of-a-write', 4),
  committed: scene('on-three-disks'),
  applied: scene('write-path'),
  truncated: scene('struck-out'),
  'data-dir': scene('yesterdays-disk'),
  fsync: scene('slow-disk'),
  snapshot: scene('away-too-long'),
  backup: lesson('the-worst-day', 8),
  voter: scene('one-to-two'),
  learner: scene('learner'),
  'joint-configuration': scene('two-majorities-at-once'),
  tombstone: lesson('keys-have-a-history', 6),
  'b-tree': scene('two-trees'),
  transaction: scene('one-revision'),
  watch: scene('watch-behind'),
  compaction: scene('still-as-large'),
  defragmentation: scene('still-as-large'),
  quota: scene('no-space'),
  alarm: scene('no-space'),
  lease: scene('alive'),
  'write-ahead-log': scene('before-the-promise'),
  segment: scene('file-names'),
  hexadecimal: scene('file-names'),
  'crc-chain': null,
  'consistent-index': lesson('the-power-fails', 2),
  'read-line': scene('time-travel'),
  'create-mod': scene('born-again'),
  'version-zero': scene('born-again'),
  generation: scene('born-again'),
  delta: lesson('keys-have-a-history', 1),
  'main-sub-type': scene('two-trees'),
  'tree-index': scene('two-trees'),
  ok: lesson('the-life-of-a-write', 8),
} as const satisfies Readonly<Record<string, StoryStepRef | null>>

export type GlossaryTermId = keyof typeof GLOSSARY_TERMS
