export const texts = {
  title: 'The leader crashes. How long does failover take?',
  legend: 'Each dot is a run. Click one to watch it.',
  real: 'Blue: the first election had no winner. Hollow: real etcd.',
  range: (p: { n: number; least: string; most: string }) =>
    `With etcd’s default settings, ${p.n} runs took from ${p.least} to ${p.most} s.`,
  usual: 'etcd defaults',
  median: (p: { seconds: string }) => `${p.seconds} s`,
  medianWord: 'median',
  again: (p: { n: number; of: number }) =>
    p.n === 0 ? `${p.of} runs, one round each` : `${p.n} of ${p.of} needed a retry`,
  dot: (p: { seed: number; seconds: string; rounds: number }) =>
    `Seed ${p.seed}: ${p.seconds} s${p.rounds > 1 ? `, ${p.rounds} election rounds` : ''}`,
  row: (p: { name: string; n: number; median: string; least: string; most: string }) =>
    `${p.name}: ${p.n} runs from ${p.least} to ${p.most} s, median ${p.median} s`,
  crash: 'crash',
  seconds: (p: { n: number }) => `${p.n} s`,
  electionMs: 'Election timeout',
  roundTripMs: 'Round trip',
  preVote: 'Pre-vote',
  ms: (p: { n: number }) => `${p.n} ms`,
  turn: 'Move a slider to compare another 100 runs.',
} as const
