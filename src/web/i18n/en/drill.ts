import { pluralize } from './phrases.ts'

export const drillTexts = {
  onCall: 'On call',
  staging: 'Nothing has rung so far. The first minutes are being played.',
  leave: 'Leave the drill',

  covered: 'The cluster runs on under this cover.',
  kept: 'All of it is kept for you to see afterwards.',
  coveredToo: 'covered too',
  writes: (p: { n: number }) => `${p.n} ${pluralize(p.n, 'write waits', 'writes wait')}`,
  answered: 'Writes are answered',
  took: (p: { seconds: string }) => `the last one after ${p.seconds} s`,
  failed: (p: { n: number }) => `${p.n} ${pluralize(p.n, 'has', 'have')} failed`,
  since: (p: { at: string }) => `since ${p.at}`,
  critical: (p: { at: string }) => `critical, since ${p.at}`,
  logs: 'Server logs',
  tools: 'What is looked at',

  hands:
    'The console takes what you would type at work. With your hands you can `start`, `stop`, `restart` and `wipe`.',
  sinceRing: 'since it rang',
  sinceBegin: 'since you began',
  lift: 'Lift the cover',
  ends: 'ends the drill',

  over: (p: { after: string }) => `Solved ${p.after} after it rang.`,
  gaveUp: (p: { after: string }) => `You lifted the cover ${p.after} after it rang.`,
  firstStep: (p: { after: string }) => `Your first change came after ${p.after}.`,
  noStep: 'You only looked, and changed nothing.',
  unanswered: (p: { n: number }) =>
    p.n === 0
      ? 'Not one write went unanswered.'
      : `In all, ${p.n} ${pluralize(p.n, 'write was', 'writes were')} not answered.`,
  happened: 'What happened',
  rang: 'the alert rings',
  liftedHere: 'the cover is lifted',
  overHere: 'it is over',
  quicker: (p: { n: number }) => pluralize(p.n, 'One line puts it right', `${p.n} lines put it right`),
  replay: 'Play it all',
  again: 'Try it again',
  next: 'Next call',
  seeMore: 'Why it is so:',
} as const
