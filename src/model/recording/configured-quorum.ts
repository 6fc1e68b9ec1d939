import { quorumSize } from '../../base/quorum.ts'
import type { ClusterConfig } from './config.ts'

/**
 * Returns the quorum size for a number of voters, taking into account whether the config disables the majority rule.
 */
export function configuredQuorum({ rulesOff }: ClusterConfig, voters: number): number {
  return quorumSize(voters, !rulesOff.includes('majority-quorum'))
}
