import type { InputKind, InputOf, Name } from '../../../model/input/input.ts'
import { isMachineName } from '../../../model/input/machine-name.ts'
import type { ActionError } from '../../../model/recording/user-error.ts'
import type { Cluster } from '../cluster.ts'
import { isMachineReusable } from '../members.ts'

/** Validates and applies one kind of input. */
export interface InputHandler<I> {
  /** Returns the reason the input cannot be applied now, or null if it is valid. */
  validate(cluster: Cluster, input: I): ActionError | null
  apply(cluster: Cluster, input: I): void
}

export type InputHandlers = { readonly [K in InputKind]: InputHandler<InputOf<K>> }

/** Maximum delay that can be configured for the network or a disk. */
export const MAX_DELAY_MICROS = 60_000_000

/** Returns an error if no member has this name, or else null. */
export function validateMember(cluster: Cluster, name: Name): ActionError | null {
  return cluster.find(name) === undefined ? { why: 'no-member', member: name } : null
}

/** Returns an error unless the member is down, as it must be before its disk is replaced. */
export function validateDown(cluster: Cluster, name: Name): ActionError | null {
  return errorUnlessDown(cluster, name, 'not-down')
}

/** Returns an error if the member already has a running or paused process, or else null. */
export function validateNotRunning(cluster: Cluster, name: Name): ActionError | null {
  return errorUnlessDown(cluster, name, 'running-already')
}

function errorUnlessDown(
  cluster: Cluster,
  member: Name,
  why: 'not-down' | 'running-already',
): ActionError | null {
  const { status } = cluster.member(member)
  if (status === 'down') return null
  return { why: status === 'paused' ? 'paused' : why, member }
}

/** Returns an error unless the names are two different members. */
export function validateLink(cluster: Cluster, from: Name, to: Name): ActionError | null {
  return (
    validateMember(cluster, from) ??
    validateMember(cluster, to) ??
    (from === to ? { why: 'no-link', member: from } : null)
  )
}

/** Returns an error unless `micros` is an integer from 0 to `max`. */
export function validateDuration(micros: number, max: number): ActionError | null {
  if (Number.isSafeInteger(micros) && micros >= 0 && micros <= max) return null
  return { why: 'no-span', micros, max }
}

const MAX_MEMBERS = 16

/**
 * Returns an error if a new member cannot use this name. A removed member's name can be reused once its process has
 * exited.
 */
export function validateNewName(cluster: Cluster, name: Name): ActionError | null {
  if (!isMachineName(name)) return { why: 'no-member-name', name }
  const known = cluster.find(name)
  if (cluster.clients.has(name) || (known !== undefined && known.membershipStatus !== 'removed'))
    return { why: 'name-taken', name }
  if (known !== undefined && !isMachineReusable(known)) return { why: 'removed-runs', member: name }
  return validateMemberLimit(cluster)
}

/** Returns an error if the cluster already has the maximum number of members. */
export function validateMemberLimit(cluster: Cluster): ActionError | null {
  const present = cluster.members.filter(({ membershipStatus }) => membershipStatus !== 'removed').length
  return present < MAX_MEMBERS ? null : { why: 'no-machine' }
}
