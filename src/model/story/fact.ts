import type { LogPoint } from '../pb/raft-state.ts'
import { quorumOf } from '../../base/quorum.ts'
import type { Name } from '../input/input.ts'
import type { SimMicros } from '../position.ts'
import type { GuideMoment } from './moment.ts'

/** What a run puts into a sentence. Only data: the words around it and its form belong to a language. */
export type RunFact =
  | { readonly kind: 'member'; readonly member: Name }
  | { readonly kind: 'client'; readonly client: Name }
  | { readonly kind: 'members'; readonly members: readonly Name[] }
  /** `term 3`. */
  | { readonly kind: 'term'; readonly term: number }
  /** `3·10`: an entry by its term and place. */
  | { readonly kind: 'point'; readonly term: number; readonly index: number }
  /** `3·12`: the term and the place of a log's last entry. */
  | { readonly kind: 'end'; readonly term: number; readonly index: number }
  /** A write as the log shows it: its term, and `color=red`. */
  | { readonly kind: 'write'; readonly term: number; readonly index: number; readonly text: string }
  /** An entry's place alone. */
  | { readonly kind: 'entry'; readonly term: number; readonly index: number }
  /** In words where a language has short ones: `three`. */
  | { readonly kind: 'count'; readonly count: number }
  /** In figures. */
  | { readonly kind: 'number'; readonly text: string }
  /** As it was typed or printed: a value, a file's name. */
  | { readonly kind: 'code'; readonly text: string }

/** By the names that sentences use: `{leader}`. */
export type Facts = Readonly<Record<string, RunFact | null>>

export function memberFact(name: Name | null | undefined): RunFact | null {
  return name == null ? null : { kind: 'member', member: name }
}

export function membersFact(names: readonly Name[]): RunFact | null {
  return names.length === 0 ? null : { kind: 'members', members: names }
}

export function termFact(term: number | undefined): RunFact | null {
  return term === undefined ? null : { kind: 'term', term }
}

export function pointFact(at: LogPoint | null | undefined): RunFact | null {
  return at == null ? null : { kind: 'point', term: at.term, index: at.index }
}

export function entryFact(at: LogPoint | null | undefined): RunFact | null {
  return at == null ? null : { kind: 'entry', term: at.term, index: at.index }
}

export function count(n: number | undefined): RunFact | null {
  return n === undefined ? null : { kind: 'count', count: n }
}

export function number(n: number | undefined): RunFact | null {
  return n === undefined || Number.isNaN(n) ? null : { kind: 'number', text: String(n) }
}

export function code(text: string | null | undefined): RunFact | null {
  return text == null ? null : { kind: 'code', text }
}

/** Seconds in two figures, as one says them: `1.0`, `0.08`, `12`. */
export function seconds(micros: SimMicros | undefined): RunFact | null {
  if (micros === undefined || Number.isNaN(micros)) return null
  const digits = micros < 995_000 ? 2 : micros < 9_950_000 ? 1 : 0
  return { kind: 'number', text: (micros / 1_000_000).toFixed(digits) }
}

/** Thousands of bytes. */
export function kilobytes(bytes: number): RunFact {
  return { kind: 'number', text: String(Math.round(bytes / 1000)) }
}

/** What every sentence may name: members and clients by their own names, and the cluster's numbers. */
export function factsOfAll(m: GuideMoment): Facts {
  const counting = m.members.filter(({ standing }) => standing === 'voter')
  const up = counting.filter(({ status }) => status === 'running').length
  const needed = quorumOf(counting.length)
  return {
    ...writesOf(m),
    ...Object.fromEntries(m.members.map(({ name }) => [name, memberFact(name)])),
    c1: { kind: 'client', client: 'c1' },
    c2: { kind: 'client', client: 'c2' },
    leader: memberFact(m.leader?.name),
    term: termFact(m.leader?.term),
    voters: count(counting.length),
    quorum: count(needed),
    up: count(up),
    down: count(counting.length - up),
    spare: count(counting.length - needed),
  }
}

/** By the value that was written: `{red}` is the entry that made it so; until a leader has one, what was typed. */
function writesOf(m: GuideMoment): Facts {
  return Object.fromEntries(
    m.asked('put').flatMap(({ command }) => {
      const [, key = '', value = ''] = /^put (\w+) (\w+)$/.exec(command) ?? []
      const write = `${key}=${value}`
      const entry = m.entry(write)
      if (value === '') return []
      return [[value, entry === null ? code(value) : ({ kind: 'write', ...entry, text: write } as const)]]
    }),
  )
}
