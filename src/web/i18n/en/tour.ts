/**
 * Captions of the first-visit tour. Placeholders are filled from the run, and a newline breaks the line on phones only.
 */
export const tourCaptions = {
  write: '**This is etcd:\n{voters} servers, one list.** They use Raft to agree on it, even if two fail.',
  sent: '**{word} is on its way.** One server receives it and copies it to the others.',
  storedSoon: '**{word} is on the list.** The last server gets it soon; you don’t have to wait.',
  stored: '**{word} is on the list.** All {voters} servers have it.',
  one: '**One is down, and nothing is lost.** {word} is on all the others.',
  oneSoon: '**One is down, and nothing is lost.** The others keep working.',
  several: '**{down} are down, and {word} is still there.** Can the others still write?',
  wrote: '**{down} are down, and writes still succeed.** {word} is new.',
  silent:
    '**No majority, so writes wait.** Nothing is lost. They resume when {quorum} of {voters} servers are up.',
  back: '**{quorum} are a majority: {word} is written.** The write was waiting for them.',
  downMine: '**{old} is down.\nIt answered your write.** The other {up} have {word}, too.',
  down: '**{old} is down.** The other {up} have {word}.',
  downMineSoon: '**{old} is down.\nIt answered your write.** Is {word} lost?',
  downSoon: '**{old} is down.** Is {word} lost?',
  waits: '**Who takes over?** {old} is silent. Each of the others waits for its timer to run out.',
  waitsAll: '**Who takes over?** Each server waits for its timer to run out.',
  votesAsked: '**{candidate} starts an election.** It asks for votes and needs {quorum} of {voters}.',
  votesOne: '**{candidate} starts an election.** One server says yes so far.',
  votes:
    '**{candidate} starts an election.** {yes} say yes. With its own vote, that will be {votes} of {voters}.',
  leads:
    '**{quorum} of {voters} is a majority:\n{leader} is the leader.** One second after the crash, every list still has {word}.',
  leadsLate:
    '**{quorum} of {voters} is a majority:\n{leader} is the leader.** {seconds} seconds after the crash, every list still has {word}.',
  leadsSoon:
    '**{quorum} of {voters} is a majority:\n{leader} is the leader.** Only a server that has {word} can win.',
  beats: '**{leader} sends heartbeats:\n“I am here.”** Each follower that gets one resets its timer.',
  log: '**Each server keeps its writes in a log.** {word} is in every log.',
  logSoon: '**Each server keeps its writes in a log.** The newest entry comes last.',
  replicating:
    '**{word} goes to the leader’s log first.** The leader counts the servers that have it on disk.',
  commit:
    '**A majority has {word}: the leader commits it.** Committed entries are filled in and cannot be lost.',
  term: '**A new leader, a new color: {term}.** {word} keeps the color of {before}, when {old} led.',
  index: '**Each entry has a number, its index.** Every server applies the entries in that order.',
  inside: '**This is {leader} from the inside.** Memory is above the line, and the disk below it.',
  toWal: '**{word} goes into the write-ahead log (WAL).** Once it is in that file, it survives a crash.',
  revision:
    '**{word} is in the WAL,\nand has revision {revision}.** etcd numbers every change, so you can read the past.',
  whole: '**Now try a “Show me” button.** Or break anything: can you make them forget {word}?',
} as const

export const tourTexts = {
  name: 'First steps',
  progress: (p: { step: number; of: number }) => `Step ${p.step} of ${p.of}`,
  note: 'The cluster is simulated live in this page. Try to make it forget something.',
  field: 'A word for the list',
  writeOn: 'Add a word to the list',
  ifItFails: 'What if the one that answered fails?',
  ifMoreFail: 'What if one more fails?',
  enough: 'Is that enough?',
  doesItWrite: (p: { name: string }) => `Can ${p.name} take writes?`,
  oneMore: 'Add one more word',
  orElse: 'Or continue:',
  write: 'Write',
  crashIt: 'Crash it',
  crashAnother: 'Crash another',
  crashMore: 'Crash one more',
  startOne: 'Restart one',
  goOn: 'Continue',
} as const
