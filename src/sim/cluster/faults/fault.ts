import type { InputKind, InputOf, Name } from '../../../model/input/input.ts'
import { isMachineName } from '../../../model/input/machine-name.ts'
import type { ActionRefusal } from '../../../model/recording/refusal.ts'
import type { Cluster } from '../cluster.ts'
import { isFree } from '../members.ts'

/** One kind of Input: when it makes sense, and what it does. */
export interface Fault<I> {
  /** Why not, or null when it makes sense now. */
  refuses(cluster: Cluster, input: I): ActionRefusal | null
  apply(cluster: Cluster, input: I): void
}

export type Faults = { readonly [K in InputKind]: Fault<InputOf<K>> }

/** The longest time that something can take in the network or on a disk. */
export const LONGEST_MICROS = 60_000_000

/** Why a name is no member; null when it is one. */
export function noMember(cluster: Cluster, name: Name): ActionRefusal | null {
  return cluster.find(name) === undefined ? { why: 'no-member', member: name } : null
}

/** Why a member's disk cannot be taken away; null when no process is there. */
export function notDown(cluster: Cluster, name: Name): ActionRefusal | null {
  return unlessDown(cluster, name, 'not-down')
}

/** Why no process can be started; null when none is there. */
export function runsAlready(cluster: Cluster, name: Name): ActionRefusal | null {
  return unlessDown(cluster, name, 'running-already')
}

function unlessDown(
  cluster: Cluster,
  member: Name,
  why: 'not-down' | 'running-already',
): ActionRefusal | null {
  const { status } = cluster.member(member)
  if (status === 'down') return null
  return { why: status === 'paused' ? 'paused' : why, member }
}

/** Why two names are no link; null when they are one. */
export function noLink(cluster: Cluster, from: Name, to: Name): ActionRefusal | null {
  return (
    noMember(cluster, from) ??
    noMember(cluster, to) ??
    (from === to ? { why: 'no-link', member: from } : null)
  )
}

/** Why a number is not a span of time from 0 to `most` µs; null when it is. */
export function noSpan(micros: number, most: number): ActionRefusal | null {
  if (Number.isSafeInteger(micros) && micros >= 0 && micros <= most) return null
  return { why: 'no-span', micros, most }
}

const MEMBERS_MOST = 16

/** A name stands for a machine: that of a member that was removed may be taken again once its process has ended. */
export function refusesNewName(cluster: Cluster, name: Name): ActionRefusal | null {
  if (!isMachineName(name)) return { why: 'no-member-name', name }
  const known = cluster.find(name)
  if (cluster.clients.has(name) || (known !== undefined && known.standing !== 'removed'))
    return { why: 'name-taken', name }
  if (known !== undefined && !isFree(known)) return { why: 'removed-runs', member: name }
  return noMachine(cluster)
}

/** null when one more member finds one. */
export function noMachine(cluster: Cluster): ActionRefusal | null {
  const present = cluster.members.filter(({ standing }) => standing !== 'removed').length
  return present < MEMBERS_MOST ? null : { why: 'no-machine' }
}
