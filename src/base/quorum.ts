/**
 * Returns the quorum size for a number of voters: more than half. With the 'majority-quorum' rule disabled, half is
 * enough, so two disjoint groups can each form a quorum.
 */
export function quorumSize(voters: number, majorityRule = true): number {
  return majorityRule ? Math.floor(voters / 2) + 1 : Math.max(1, Math.floor(voters / 2))
}
