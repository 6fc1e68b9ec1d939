import type { TermAndIndex } from '../pb/raft-state.ts'
import type { Name } from '../input/input.ts'
import type { RunMoment } from './moment.ts'

/**
 * Something on the stage, in the log, on the timeline or in a panel that is highlighted while a caption refers to it.
 * Selectable kinds have the same shape as their selection.
 */
export type HighlightTarget =
  | { readonly kind: 'member'; readonly member: Name }
  /** The election timer on a member's glyph, or a leader's heartbeats. */
  | { readonly kind: 'timer'; readonly member: Name }
  /** A candidate's vote tally. */
  | { readonly kind: 'votes'; readonly member: Name }
  | { readonly kind: 'disk'; readonly member: Name }
  /** The end of a member's log. */
  | { readonly kind: 'log-end'; readonly member: Name }
  | { readonly kind: 'entry'; readonly member: Name; readonly index: number; readonly term: number }
  | { readonly kind: 'link'; readonly a: Name; readonly b: Name }
  | { readonly kind: 'partition' }
  | { readonly kind: 'client'; readonly client: Name }
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'key'; readonly key: string }
  | { readonly kind: 'lease'; readonly member: Name }
  /** The quorum indicator: how many members must agree, and how many are up. */
  | { readonly kind: 'quorum' }
  | { readonly kind: 'file'; readonly member: Name; readonly path: string; readonly offset: null }

export function memberHighlights(...names: readonly (Name | undefined)[]): readonly HighlightTarget[] {
  return names.flatMap((name) => (name === undefined ? [] : [{ kind: 'member', member: name } as const]))
}

export function electionTimerHighlights(names: readonly Name[]): readonly HighlightTarget[] {
  return names.map((member) => ({ kind: 'timer', member }))
}

export function voteHighlights(...names: readonly Name[]): readonly HighlightTarget[] {
  return names.map((member) => ({ kind: 'votes', member }))
}

export function diskHighlights(names: readonly Name[]): readonly HighlightTarget[] {
  return names.map((member) => ({ kind: 'disk', member }))
}

export function logEndHighlights(...names: readonly Name[]): readonly HighlightTarget[] {
  return names.map((member) => ({ kind: 'log-end', member }))
}

/** Highlights a write's entry in every log that has it. */
export function writtenEntryHighlights(m: RunMoment, text: string): readonly HighlightTarget[] {
  const entry: TermAndIndex | null = m.entry(text)
  if (entry === null) return []
  const { index, term } = entry
  return m.members
    .filter((one) => one.has(entry))
    .map(({ name }) => ({ kind: 'entry', member: name, index, term }))
}

/** Highlights a write's entry on the members that have it on disk. */
export function durableEntryHighlights(m: RunMoment, text: string): readonly HighlightTarget[] {
  const entry = m.entry(text)
  return writtenEntryHighlights(m, text).filter(
    (target) => 'member' in target && m.member(target.member).stores(entry),
  )
}

/** Highlights all in-flight messages of the given type. */
export function inFlightMessageHighlights(m: RunMoment, type: string): readonly HighlightTarget[] {
  const ended = new Set([...m.events('received'), ...m.events('dropped')].map(({ msg }) => msg))
  return m
    .events('sent')
    .filter((sent) => sent.type === type && !ended.has(sent.msg))
    .map(({ msg }) => ({ kind: 'message', id: msg }))
}

export const PARTITION_HIGHLIGHT: HighlightTarget = { kind: 'partition' }
export const QUORUM_HIGHLIGHT: HighlightTarget = { kind: 'quorum' }
