interface IndexRange {
  readonly first: number
  readonly last: number
}

/** Texts of the Logs view's controls and of its table for screen readers. They load with them. */
export const texts = {
  older: 'Older',
  newest: 'Newest',
  table: 'Raft logs',
  member: 'Member',
  column: (p: IndexRange) => (p.first === p.last ? `Index ${p.first}` : `Indexes ${p.first} to ${p.last}`),
  cell: (p: { member: string; index: number; term: number; content: string; state: string }) =>
    `${p.member}, index ${p.index}, term ${p.term}, ${p.content}, ${p.state}`,
  fold: (p: IndexRange) =>
    p.first === p.last ? `Show entry ${p.first}` : `Show entries ${p.first} to ${p.last}`,
  snapshot: (p: IndexRange) => `compacted up to ${p.last}`,
  noEntry: 'no entry',
  buffered: 'not yet on disk',
  durable: 'on disk',
  committed: 'committed',
  applied: 'applied',
}
