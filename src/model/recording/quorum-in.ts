import { quorumOf } from '../../base/quorum.ts'
import type { ClusterConfig } from './config.ts'

/** How many of so many voters make a decision in a run of this configuration. */
export function quorumIn({ rulesOff }: ClusterConfig, voters: number): number {
  return quorumOf(voters, !rulesOff.includes('majority-quorum'))
}
