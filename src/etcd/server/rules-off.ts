import { ID_NONE } from '../../base/id64.ts'
import type { HardState } from '../pb/raftpb.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'

/** The safety rules that can be disabled and that the server, rather than raft, enforces. */
type ServerRule = 'fsync-before-answer' | 'persist-vote' | 'read-index-confirmation'

export function isSafetyRuleDisabled({ rulesOff }: ClusterConfig, rule: ServerRule): boolean {
  return rulesOff.length > 0 && rulesOff.includes(rule)
}

/** Returns the hard state to write to the WAL. If the `persist-vote` rule is disabled, the vote is dropped. */
export function hardStateToPersist(config: ClusterConfig, state: HardState): HardState {
  return isSafetyRuleDisabled(config, 'persist-vote') ? { ...state, vote: ID_NONE } : state
}
