import type { Name } from '../../../model/name.ts'
import type { SimInputKind, SimInputOfKind } from '../../../model/input/input.ts'
import { isValidMemberName } from '../../../model/input/member-name.ts'
import type { InputRejection } from '../../../model/errors/user-error.ts'
import type { SimClusterState } from '../cluster-state.ts'
import { isMachineReusable } from '../membership.ts'

/** Validates and applies one kind of input. */
export interface SimInputHandler<I> {
  /** Returns the reason the input cannot be applied now, or null if it is valid. */
  validate(cluster: SimClusterState, input: I): InputRejection | null
  apply(cluster: SimClusterState, input: I): void
}

export type SimInputHandlers = { readonly [K in SimInputKind]: SimInputHandler<SimInputOfKind<K>> }

/** Maximum delay that can be configured for the network or a disk. */
export const MAX_INJECTED_DELAY_MICROS = 60_000_000

/** Returns an error if no member has this name, or else null. */
export function validateMemberExists(cluster: SimClusterState, name: Name): InputRejection | null {
  return cluster.find(name) === undefined ? { why: 'no-member', member: name } : null
}

/** Returns an error unless the member is down, as it must be before its disk is replaced. */
export function validateMemberDown(cluster: SimClusterState, name: Name): InputRejection | null {
  return errorUnlessDown(cluster, name, 'not-down')
}

/** Returns an error if the member already has a running or paused process, or else null. */
export function validateMemberNotRunning(cluster: SimClusterState, name: Name): InputRejection | null {
  return errorUnlessDown(cluster, name, 'running-already')
}

function errorUnlessDown(
  cluster: SimClusterState,
  member: Name,
  why: 'not-down' | 'running-already',
): InputRejection | null {
  const { status } = cluster.member(member)
  if (status === 'down') return null
  return { why: status === 'paused' ? 'paused' : why, member }
}

/** Returns an error unless the names are two different members. */
export function validateNetworkLink(cluster: SimClusterState, from: Name, to: Name): InputRejection | null {
  return (
    validateMemberExists(cluster, from) ??
    validateMemberExists(cluster, to) ??
    (from === to ? { why: 'no-link', member: from } : null)
  )
}

/** Returns an error unless `micros` is an integer from 0 to `max`. */
export function validateDuration(micros: number, max: number): InputRejection | null {
  if (Number.isSafeInteger(micros) && micros >= 0 && micros <= max) return null
  return { why: 'no-span', micros, max }
}

const MAX_MEMBERS = 16

/**
 * Returns an error if a new member cannot use this name. A removed member's name can be reused once its process has
 * exited.
 */
export function validateNewMemberName(cluster: SimClusterState, name: Name): InputRejection | null {
  if (!isValidMemberName(name)) return { why: 'no-member-name', name }
  const known = cluster.find(name)
  if (cluster.clients.has(name) || (known !== undefined && known.membershipStatus !== 'removed'))
    return { why: 'name-taken', name }
  if (known !== undefined && !isMachineReusable(known)) return { why: 'removed-runs', member: name }
  return validateMemberLimit(cluster)
}

/** Returns an error if the cluster already has the maximum number of members. */
export function validateMemberLimit(cluster: SimClusterState): InputRejection | null {
  const present = cluster.members.filter(({ membershipStatus }) => membershipStatus !== 'removed').length
  return present < MAX_MEMBERS ? null : { why: 'no-machine' }
}
