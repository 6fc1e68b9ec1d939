import { pluralize } from '../../../../web/i18n/en/phrases.ts'

export const texts = {
  onCall: 'On call',
  staging: 'No alert has fired yet. Simulating the first few minutes.',
  leave: 'Leave the drill',

  covered: 'The cluster is hidden, but still running.',
  kept: 'Everything is recorded for you to review later.',
  coveredToo: 'also hidden',
  writes: (p: { n: number }) => `${p.n} ${pluralize(p.n, 'write pending', 'writes pending')}`,
  answered: 'Writes are succeeding',
  took: (p: { seconds: string }) => `the last one took ${p.seconds} s`,
  failed: (p: { n: number }) => `${p.n} ${pluralize(p.n, 'has', 'have')} failed`,
  since: (p: { at: string }) => `since ${p.at}`,
  critical: (p: { at: string }) => `critical, since ${p.at}`,
  logs: 'Server logs',
  tools: 'Diagnostic tools',

  consoleHint:
    'Type the commands that you would use at work. You can also type start, stop, restart or wipe, followed by a member’s name.',
  sinceAlert: 'since the alert',
  sinceBegin: 'since you started',
  lift: 'Reveal the cluster',
  ends: 'ends the drill',

  over: (p: { after: string }) => `Solved ${p.after} after the alert.`,
  gaveUp: (p: { after: string }) => `You revealed the cluster ${p.after} after the alert.`,
  firstStep: (p: { after: string }) => `Your first change came after ${p.after}.`,
  noStep: 'You made no changes.',
  unanswered: (p: { n: number }) =>
    p.n === 0
      ? 'Every write was acknowledged.'
      : `In total, ${p.n} ${pluralize(p.n, 'write was', 'writes were')} not acknowledged.`,
  happened: 'What happened',
  alertFired: 'alert fires',
  liftedHere: 'cluster revealed',
  overHere: 'resolved',
  quicker: (p: { n: number }) => pluralize(p.n, 'One command fixes it', `${p.n} commands fix it`),
  replay: 'Replay it all',
  again: 'Try it again',
  next: 'Next incident',
  seeMore: 'Learn why:',
  reportTab: 'Report',
} as const
