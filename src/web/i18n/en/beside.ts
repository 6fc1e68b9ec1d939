/** Two runs of a story, side by side. */
export const beside = {
  which: 'Which of the two runs is shown',
  hasBug: 'has the bug',
  hasFix: 'has the fix',
  same: 'the same run',
  without: 'Without the rule',
  with: 'With the rule',
  broken: 'A promise is broken',

  ok: 'ok',
  nothing: 'nothing',
  waits: 'still waits',
  noAnswer: 'no answer',
  heardNothing: 'has heard nothing',
  holds: (p: { value: string; members: string }) => `${p.value} on ${p.members}`,
  lacks: (p: { members: string }) => `missing on ${p.members}`,
  down: 'down',
  leads: 'leader',
  inTerm: (p: { name: string; term: number }) => `${p.name}, in term ${p.term}`,
  nobody: 'nobody',
} as const
