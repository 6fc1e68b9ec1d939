import type { Name } from '../name.ts'

/**
 * Lines in the engine's source where key decisions are made. Each gives the file under `src/etcd`, the start of the
 * enclosing function and the start of the line. The full text is extracted from the source at build time.
 */
export const DECISION_SOURCE_LINES = {
  'up-to-date': { file: 'raft/raft-log.ts', from: 'isUpToDate(', line: 'return theirs.term' },
  'vote-check-off': {
    file: 'raft/campaign.ts',
    from: 'function voteRejectionReason',
    line: 'if (r.settings.off.staleLogVoteCheck',
  },
  'already-voted': {
    file: 'raft/campaign.ts',
    from: 'function voteRejectionReason',
    line: 'if (r.vote !== ID_NONE',
  },
  'has-leader': {
    file: 'raft/campaign.ts',
    from: 'function voteRejectionReason',
    line: 'if (r.lead !== ID_NONE',
  },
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
    from: 'function validateNewVoter',
    line: 'return up < quorumSize(members)',
  },
  'connected-to-add': {
    file: 'server/membership/reconfig-check.ts',
    from: 'export function validateMemberAdd',
    line: 'return rejection ?? (connected(',
  },
  'started-to-remove': {
    file: 'server/membership/reconfig-check.ts',
    from: 'export function validateMemberRemoval',
    line: 'if (started(rest) <',
  },
  'connected-to-remove': {
    file: 'server/membership/reconfig-check.ts',
    from: 'export function validateMemberRemoval',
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

export type DecisionSourceLineId = keyof typeof DECISION_SOURCE_LINES

/**
 * The value of a variable in a displayed source line: a number, boolean, member name or identifier, or null for none.
 */
export type SourceVariableValue = number | boolean | Name | null

/** The source line that made a decision, with the values its variables had in this run. */
export interface SourceLineDecision {
  readonly site: DecisionSourceLineId
  /** Values keyed by variable or call expression, as spelled in the source line. */
  readonly values: Readonly<Record<string, SourceVariableValue>>
  /** The value that the line evaluated to in this run. */
  readonly result: SourceVariableValue
}
