import { b, p, type TourCaptionTemplate } from '../text-part.ts'

/**
 * Captions of the first-visit tour. A newline breaks the line on phones only.
 */
export const tourCaptions = {
  write: (value) =>
    p`${b`This is etcd:\n${value('voters')} servers, one list.`} They use Raft to agree on it, even if two fail.`,
  sent: (value) =>
    p`${b`${value('word')} is on its way.`} One server receives it and copies it to the others.`,
  storedSoon: (value) =>
    p`${b`${value('word')} is on the list.`} The last server gets it soon; you don’t have to wait.`,
  stored: (value) => p`${b`${value('word')} is on the list.`} All ${value('voters')} servers have it.`,
  one: (value) => p`${b`One is down, and nothing is lost.`} ${value('word')} is on all the others.`,
  oneSoon: () => p`${b`One is down, and nothing is lost.`} The others keep working.`,
  several: (value) =>
    p`${b`${value('down', { capitalize: true })} are down, and ${value('word')} is still there.`} Can the others still write?`,
  wrote: (value) =>
    p`${b`${value('down', { capitalize: true })} are down, and writes still succeed.`} ${value('word')} is new.`,
  silent: (value) =>
    p`${b`No majority, so writes wait.`} Nothing is lost. They resume when ${value('quorum')} of ${value('voters')} servers are up.`,
  back: (value) =>
    p`${b`${value('quorum', { capitalize: true })} are a majority: ${value('word')} is written.`} The write was waiting for them.`,
  downMine: (value) =>
    p`${b`${value('old')} is down.\nIt answered your write.`} The other ${value('up')} have ${value('word')}, too.`,
  down: (value) => p`${b`${value('old')} is down.`} The other ${value('up')} have ${value('word')}.`,
  downMineSoon: (value) =>
    p`${b`${value('old')} is down.\nIt answered your write.`} Is ${value('word')} lost?`,
  downSoon: (value) => p`${b`${value('old')} is down.`} Is ${value('word')} lost?`,
  waits: (value) =>
    p`${b`Who takes over?`} ${value('old')} is silent. Each of the others waits for its timer to run out.`,
  waitsAll: () => p`${b`Who takes over?`} Each server waits for its timer to run out.`,
  votesAsked: (value) =>
    p`${b`${value('candidate')} starts an election.`} It asks for votes and needs ${value('quorum')} of ${value('voters')}.`,
  votesOne: (value) => p`${b`${value('candidate')} starts an election.`} One server says yes so far.`,
  votes: (value) =>
    p`${b`${value('candidate')} starts an election.`} ${value('yes', { capitalize: true })} say yes. With its own vote, that will be ${value('votes')} of ${value('voters')}.`,
  leads: (value) =>
    p`${b`${value('quorum', { capitalize: true })} of ${value('voters')} is a majority:\n${value('leader')} is the leader.`} One second after the crash, every list still has ${value('word')}.`,
  leadsLate: (value) =>
    p`${b`${value('quorum', { capitalize: true })} of ${value('voters')} is a majority:\n${value('leader')} is the leader.`} ${value('seconds', { capitalize: true })} seconds after the crash, every list still has ${value('word')}.`,
  leadsSoon: (value) =>
    p`${b`${value('quorum', { capitalize: true })} of ${value('voters')} is a majority:\n${value('leader')} is the leader.`} Only a server that has ${value('word')} can win.`,
  beats: (value) =>
    p`${b`${value('leader')} sends heartbeats:\n“I am here.”`} Each follower that gets one resets its timer.`,
  log: (value) => p`${b`Each server keeps its writes in a log.`} ${value('word')} is in every log.`,
  logSoon: () => p`${b`Each server keeps its writes in a log.`} The newest entry comes last.`,
  replicating: (value) =>
    p`${b`${value('word')} goes to the leader’s log first.`} The leader counts the servers that have it on disk.`,
  commit: (value) =>
    p`${b`A majority has ${value('word')}: the leader commits it.`} Committed entries are filled in and cannot be lost.`,
  term: (value) =>
    p`${b`A new leader, a new color: ${value('term')}.`} ${value('word')} keeps the color of ${value('before')}, when ${value('old')} led.`,
  index: () => p`${b`Each entry has a number, its index.`} Every server applies the entries in that order.`,
  inside: (value) =>
    p`${b`This is ${value('leader')} from the inside.`} Memory is above the line, and the disk below it.`,
  toWal: (value) =>
    p`${b`${value('word')} goes into the write-ahead log (WAL).`} Once it is in that file, it survives a crash.`,
  revision: (value) =>
    p`${b`${value('word')} is in the WAL,\nand has revision ${value('revision')}.`} etcd numbers every change, so you can read the past.`,
  whole: (value) =>
    p`${b`Now try a “Show me” button.`} Or break anything: can you make them forget ${value('word')}?`,
} satisfies Record<string, TourCaptionTemplate>

export const tourTexts = {
  name: 'First steps',
  progress: (params: { step: number; of: number }) => `Step ${params.step} of ${params.of}`,
  note: 'The cluster is simulated live in this page. Try to make it forget something.',
  field: 'A word for the list',
  writeOn: 'Add a word to the list',
  ifItFails: 'What if the one that answered fails?',
  ifMoreFail: 'What if one more fails?',
  enough: 'Is that enough?',
  doesItWrite: (params: { name: string }) => `Can ${params.name} take writes?`,
  oneMore: 'Add one more word',
  orElse: 'Or continue:',
  write: 'Write',
  crashIt: 'Crash it',
  crashAnother: 'Crash another',
  crashMore: 'Crash one more',
  startOne: 'Restart one',
  continue: 'Continue',
} as const
