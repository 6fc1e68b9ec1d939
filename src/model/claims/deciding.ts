import type { Name } from '../name.ts'

/**
 * Lines of our own engine that decide: the file under `src/etcd`, how its function begins, and how the line begins. The text
 * itself is taken from the source when the page is built.
 */
export const CODE_PLACES = {
  'up-to-date': { file: 'raft/raft-log.ts', from: 'isUpToDate(', line: 'return theirs.term' },
  'vote-check-off': {
    file: 'raft/campaign.ts',
    from: 'function refusalOf',
    line: 'if (r.settings.off.staleLogVoteCheck',
  },
  'already-voted': { file: 'raft/campaign.ts', from: 'function refusalOf', line: 'if (r.vote !== ID_NONE' },
  'has-leader': { file: 'raft/campaign.ts', from: 'function refusalOf', line: 'if (r.lead !== ID_NONE' },
  'in-lease': {
    file: 'raft/campaign.ts',
    from: 'export function ignoredInLease',
    line: 'if (!checkQuorum',
  },
  'lower-term': { file: 'raft/step.ts', from: 'export function step(', line: '} else if (m.term !== 0' },
  'later-term': { file: 'raft/step.ts', from: 'export function step(', line: 'if (m.term > r.term)' },
  won: {
    file: 'raft/quorum/majority.ts',
    from: 'export function majorityVoteResult',
    line: 'if (granted >= quorum)',
  },
  lost: {
    file: 'raft/quorum/majority.ts',
    from: 'export function majorityVoteResult',
    line: 'return granted + missing',
  },
  commit: { file: 'raft/raft-log.ts', from: 'maybeCommit(', line: 'const committable' },
  match: { file: 'raft/raft-log.ts', from: 'matchTerm(', line: 'return this.term' },
  snapshot: {
    file: 'raft/replicate.ts',
    from: 'export function maybeSendAppend',
    line: "if (typeof prevTerm === 'string')",
  },
  handover: {
    file: 'raft/step-leader.ts',
    from: 'function transferLeader',
    line: 'if (pr.match === r.log.lastIndex())',
  },
  'started-to-add': {
    file: 'server/membership/reconfig-check.ts',
    from: 'function refusesVoter',
    line: 'return up < quorumOf(members)',
  },
  'connected-to-add': {
    file: 'server/membership/reconfig-check.ts',
    from: 'export function refusesAdd',
    line: 'refusal ?? (connected(',
  },
  'started-to-remove': {
    file: 'server/membership/reconfig-check.ts',
    from: 'export function refusesRemoval',
    line: 'if (started(rest) <',
  },
  'connected-to-remove': {
    file: 'server/membership/reconfig-check.ts',
    from: 'export function refusesRemoval',
    line: 'return active - 1 <',
  },
  'caught-up': {
    file: 'server/membership/reconfig-check.ts',
    from: 'export function isCaughtUp',
    line: 'return learnerMatch * 100',
  },
} as const satisfies Readonly<
  Record<string, { readonly file: string; readonly from: string; readonly line: string }>
>

export type CodePlace = keyof typeof CODE_PLACES

/** A number, a switch, a member's name, a word of the source; null for nobody, and for nothing. */
export type CodeValue = number | boolean | Name | null

/** The line that took a decision, with what stood in its variables in this run. */
export interface Deciding {
  readonly place: CodePlace
  /** By variables and calls, as the line writes them. */
  readonly values: Readonly<Record<string, CodeValue>>
  /** What the line came to: the decision, as the run took it. */
  readonly gives: CodeValue
}
