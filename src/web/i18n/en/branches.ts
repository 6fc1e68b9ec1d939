import { pluralize } from './phrases.ts'

export const branchTexts = {
  left: 'You left a branch. Undo brings back your later actions',
  /** Used as both the list heading and the accessible name of the button that opens it. */
  title: 'Old branches',
  open: (p: { n: number }) => pluralize(p.n, '1 old branch', `${p.n} old branches`),
  hint: 'Runs that you left by undoing or by acting in the past. Open the list to restore one.',
  bringBack: (p: { name: string }) => `Restore: ${p.name}`,
  /** `what` summarizes the branch's actions and outcome, or is null if it has no actions. */
  name: (p: { from: string; to: string; what: string | null }) =>
    `old branch from ${p.from}: ${p.what ?? 'no action'}, played to ${p.to}`,
  /** Label for a branch that has recorded actions but was never played. */
  recorded: (p: { n: number }) =>
    pluralize(p.n, '1 recorded action, not played yet', `${p.n} recorded actions, not played yet`),
  noAction: 'no action',
  thenEnd: (p: { first: string; last: string }) => `${p.first} … ${p.last}`,
} as const
