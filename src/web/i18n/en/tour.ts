/**
 * Captions of the first-visit tour. Placeholders are filled from the run, and a newline breaks the line on phones only.
 */
export const tourCaptions = {
  write: '**{voters} servers keep one list.** Any two may fail, and nothing is lost.',
  sent: '**{word} is on its way.** One server takes it and tells the others.',
  storedSoon: '**{word} is on the list.** The last server gets it soon; you need not wait.',
  stored: '**{word} is on the list.** All {voters} servers have it.',
  one: '**One is down, and nothing is lost.** {word} is on all the others.',
  oneSoon: '**One is down, and nothing is lost.** The others go on.',
  several: '**{down} are down, and {word} is still there.** Do the others still write?',
  wrote: '**{down} are down, and the others go on.** {word} is new.',
  silent: '**Now no server answers, and nothing is lost.** As soon as {quorum} of {voters} run, they go on.',
  back: '**{quorum} are enough: {word} is written.** It had waited for them.',
  downMine: '**{old} is down.\nIt had answered you.** The other {up} have {word}, too.',
  down: '**{old} is down.** The other {up} have {word}.',
  downMineSoon: '**{old} is down.\nIt had answered you.** Is {word} lost?',
  downSoon: '**{old} is down.** Is {word} lost?',
  waits: '**Who takes over?** {old} is silent. Each of the others waits until its ring runs out.',
  waitsAll: '**Who takes over?** Each of them waits until its ring runs out.',
  votesAsked: '**{candidate} wants to take over.\nIt asks for votes.** It needs {quorum} of {voters}.',
  votesOne: '**{candidate} wants to take over.\nIt asks for votes.** One says yes so far.',
  votes:
    '**{candidate} wants to take over.\nIt asks for votes.** {yes} say yes. With its own, that is {votes} of {voters}.',
  leads:
    '**{quorum} of {voters} is enough:\n{leader} leads.** One second after the crash, and {word} is still in every list.',
  leadsLate:
    '**{quorum} of {voters} is enough:\n{leader} leads.** {seconds} seconds after the crash, and {word} is still in every list.',
  leadsSoon: '**{quorum} of {voters} is enough:\n{leader} leads.** Only a server that has {word} can win.',
  beats: '**{leader} keeps telling them:\nI am here.** Each one that hears it restarts its wait.',
  log: '**Each list winds round its server:\nthat is its log.** {word} is in every one of them.',
  logSoon: '**Each list winds round its server: that is its log.** The newest word comes last.',
  term: '**A new leader, a new color: {term}.** {word} keeps the color of {before}, when {old} led.',
  whole: '**Now break anything.** Can you make them forget {word}?',
} as const

export const tourTexts = {
  name: 'First steps',
  note: 'They really run, in this page. Try to make them forget something.',
  field: 'A word for the list',
  writeOn: 'Write a word on it',
  ifItFails: 'And if the one that answered you fails?',
  ifMoreFail: 'And if one more fails?',
  enough: 'Is that enough?',
  doesItWrite: (p: { name: string }) => `Does ${p.name} write, too?`,
  theRest: 'And the rest?',
  orElse: 'Or continue:',
  example: 'For example',
  write: 'Write',
  crashIt: 'Crash it',
  crashAnother: 'Crash another',
  crashMore: 'Crash one more',
  startOne: 'Start one again',
  goOn: 'Continue',
  crashToo: (p: { name: string }) => `Crash ${p.name}, too`,
} as const
