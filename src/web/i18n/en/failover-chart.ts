export const failoverChartTexts = {
  title: 'The leader dies. How long until the next one?',
  legend: 'One dot, one run: click it to watch.',
  real: 'Blue: nobody won the first vote. Hollow: a real etcd.',
  range: (p: { n: number; least: string; most: string }) =>
    `With etcd’s own settings ${p.n} runs took from ${p.least} to ${p.most} s.`,
  usual: 'as etcd has it',
  median: (p: { seconds: string }) => `${p.seconds} s`,
  medianWord: 'median',
  again: (p: { n: number; of: number }) =>
    p.n === 0 ? `${p.of} runs, one vote each` : `${p.n} of ${p.of} had to vote again`,
  dot: (p: { seed: number; seconds: string; rounds: number }) =>
    `Seed ${p.seed}: ${p.seconds} s${p.rounds > 1 ? `, ${p.rounds} rounds of votes` : ''}`,
  row: (p: { name: string; n: number; median: string; least: string; most: string }) =>
    `${p.name}: ${p.n} runs from ${p.least} to ${p.most} s, median ${p.median} s`,
  crash: 'crash',
  seconds: (p: { n: number }) => `${p.n} s`,
  electionMs: 'Election time-out',
  roundTripMs: 'Round trip',
  preVote: 'Pre-vote',
  ms: (p: { n: number }) => `${p.n} ms`,
  turn: 'Move a slider, and a second hundred runs with it.',
} as const
