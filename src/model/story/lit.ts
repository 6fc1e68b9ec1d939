import type { LogPoint } from '../pb/raft-state.ts'
import type { Name } from '../input/input.ts'
import type { GuideMoment } from './moment.ts'

/**
 * Something on stage, log, tape or in a lens that is lit while a sentence speaks of it. Kinds that a reader can select have the
 * shape of that selection.
 */
export type Lit =
  | { readonly kind: 'member'; readonly member: Name }
  /** The election timer on its dial; a leader's heartbeats. */
  | { readonly kind: 'timer'; readonly member: Name }
  /** The ballots of a candidate. */
  | { readonly kind: 'votes'; readonly member: Name }
  | { readonly kind: 'disk'; readonly member: Name }
  /** The end of its log. */
  | { readonly kind: 'log-end'; readonly member: Name }
  | { readonly kind: 'entry'; readonly member: Name; readonly index: number; readonly term: number }
  | { readonly kind: 'link'; readonly a: Name; readonly b: Name }
  | { readonly kind: 'wall' }
  | { readonly kind: 'client'; readonly client: Name }
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'key'; readonly key: string }
  | { readonly kind: 'lease'; readonly member: Name }
  /** How many must agree, and how many are up. */
  | { readonly kind: 'quorum' }
  | { readonly kind: 'file'; readonly member: Name; readonly path: string; readonly offset: null }

export function members(...names: readonly (Name | undefined)[]): readonly Lit[] {
  return names.flatMap((name) => (name === undefined ? [] : [{ kind: 'member', member: name } as const]))
}

export function timers(names: readonly Name[]): readonly Lit[] {
  return names.map((member) => ({ kind: 'timer', member }))
}

export function votes(...names: readonly Name[]): readonly Lit[] {
  return names.map((member) => ({ kind: 'votes', member }))
}

export function disks(names: readonly Name[]): readonly Lit[] {
  return names.map((member) => ({ kind: 'disk', member }))
}

export function logEnds(...names: readonly Name[]): readonly Lit[] {
  return names.map((member) => ({ kind: 'log-end', member }))
}

/** A write wherever it stands. */
export function write(m: GuideMoment, text: string): readonly Lit[] {
  const entry: LogPoint | null = m.entry(text)
  if (entry === null) return []
  const { index, term } = entry
  return m.members
    .filter((one) => one.has(entry))
    .map(({ name }) => ({ kind: 'entry', member: name, index, term }))
}

/** A write on those disks that have it. */
export function onDisks(m: GuideMoment, text: string): readonly Lit[] {
  const entry = m.entry(text)
  return write(m, text).filter((lit) => 'member' in lit && m.member(lit.member).stores(entry))
}

/** Messages of a type that are under way, or of a client's request. */
export function inFlight(m: GuideMoment, type: string): readonly Lit[] {
  const ended = new Set([...m.told('received'), ...m.told('dropped')].map(({ msg }) => msg))
  return m
    .told('sent')
    .filter((sent) => sent.type === type && !ended.has(sent.msg))
    .map(({ msg }) => ({ kind: 'message', id: msg }))
}

export const WALL: Lit = { kind: 'wall' }
export const QUORUM: Lit = { kind: 'quorum' }
