import { parseEDNString } from 'edn-data'

import { ok, refuse, type Result } from '../../base/result.ts'
import type { Operation } from '../../sim/linearizability/operation.ts'

/** What one client asked, or was told, whichever way it was written. */
interface Entry {
  readonly process: number
  readonly type: 'invoke' | 'ok' | 'fail' | 'info'
  readonly does: string
  /** Porcupine's histories of keys have it apart; undefined elsewhere. */
  readonly key: unknown
  readonly value: unknown
}

/** A call with its answer, and where both stand; `answer` null: there is none. */
interface Exchange {
  readonly call: Entry
  readonly at: number
  readonly answer: Entry | null
  readonly end: number | null
}

/** `INFO  jepsen.util - 3  :invoke  :cas  [1 2]`, or the same from the process on. */
const LOGGED = /(?:^|\s)(\d+\s+:(?:invoke|ok|fail|info)\s+:.*)$/
const TYPES: readonly unknown[] = ['invoke', 'ok', 'fail', 'info'] satisfies readonly Entry['type'][]

/**
 * A recorded history of registers or keys: Jepsen's logs and EDN, and Porcupine's. Times are places in the file, from 1. A
 * compare-and-swap that failed says in a log that the value was another, as Porcupine reads it; in EDN only that nothing was done.
 */
export function parseHistory(text: string): Result<readonly Operation[]> {
  const isEdn = /^\s*[;[({#]/.test(text)
  const entries = isEdn ? ednEntries(text) : ok(loggedEntries(text))
  if (!entries.ok) return entries
  const exchanges = exchangesOf(entries.value)
  if (!exchanges.ok) return exchanges
  const operations: Operation[] = []
  for (const exchange of exchanges.value) {
    const operation = operationOf(exchange, isEdn)
    if (!operation.ok) return refuse(`entry ${exchange.at}: ${operation.error}`)
    operations.push(operation.value)
  }
  return operations.length > 0 ? ok(operations) : refuse('it has no history of registers or keys')
}

/** null: the entry of somebody who is no client. */
function ednEntries(text: string): Result<readonly (Entry | null)[]> {
  let forms: readonly unknown[]
  try {
    const options = { mapAs: 'object', keywordAs: 'string', listAs: 'array' } as const
    forms = parseEDNString(`[${text}\n]`, options) as readonly unknown[]
  } catch {
    return refuse('it is not EDN')
  }
  const [first] = forms
  const entries: (Entry | null)[] = []
  for (const form of forms.length === 1 && Array.isArray(first) ? (first as unknown[]) : forms) {
    const entry = entryOf(form)
    if (!entry.ok) return refuse(`entry ${entries.length + 1} ${entry.error}`)
    entries.push(entry.value)
  }
  return ok(entries)
}

function entryOf(form: unknown): Result<Entry | null> {
  const map = typeof form === 'object' && form !== null && 'val' in form ? form.val : form
  if (typeof map !== 'object' || map === null) return refuse('is no operation')
  const { process, type, f, key, value } = map as Readonly<Record<string, unknown>>
  if (!TYPES.includes(type) || typeof f !== 'string') return refuse('has no :type and :f of an operation')
  return ok(
    typeof process === 'number' ? { process, type: type as Entry['type'], does: f, key, value } : null,
  )
}

function loggedEntries(text: string): readonly (Entry | null)[] {
  const lines = text.split('\n').map((line) => LOGGED.exec(line.trimEnd())?.[1])
  const options = { keywordAs: 'string', listAs: 'array' } as const
  const forms = parseEDNString(`[${lines.map((line) => `[${line ?? ''}]\n`).join('')}]`, options)
  return (forms as readonly (readonly unknown[])[]).map(([process, type, does, value]) =>
    typeof process === 'number'
      ? { process, type: type as Entry['type'], does: String(does), key: undefined, value }
      : null,
  )
}

/** In order of their calls. Who asks again was not answered. */
function exchangesOf(entries: readonly (Entry | null)[]): Result<readonly Exchange[]> {
  const exchanges: Exchange[] = []
  const open = new Map<number, number>()
  for (const [i, entry] of entries.entries()) {
    if (entry === null) continue
    const { process, type } = entry
    if (type === 'invoke') {
      open.set(process, exchanges.length)
      exchanges.push({ call: entry, at: i + 1, answer: null, end: null })
      continue
    }
    const place = open.get(process)
    const begun = place === undefined ? undefined : exchanges[place]
    if (place === undefined || begun === undefined)
      return refuse(`entry ${i + 1} answers process ${process}, which had not asked`)
    open.delete(process)
    if (type !== 'info') exchanges[place] = { ...begun, answer: entry, end: i + 1 }
  }
  return ok(exchanges)
}

function operationOf({ call, at, answer, end }: Exchange, isEdn: boolean): Result<Operation> {
  const { does } = call
  const isOk = answer?.type === 'ok'
  const { key, value, version } = saidBy(isOk ? answer : call)
  const base = { client: String(call.process), key: textOf(key) ?? '', call: at }
  const told = { ...base, end, ...(typeof version === 'number' && isOk && { version }) }
  // Porcupine reads nothing into the failure of anything but a compare-and-swap.
  const write = isOk ? told : { ...base, end: null }
  const isUndone = answer?.type === 'fail' && isEdn
  const note = isOk ? '' : isUndone ? ': failed' : ': no answer'
  const text = textOf(value)
  switch (does) {
    case 'read':
    case 'get':
      return ok(
        isOk
          ? { ...told, found: text, what: `${does}: ${text ?? 'nothing'}` }
          : { ...told, what: `${does}${note}` },
      )
    case 'write':
    case 'put': {
      const what = `${does} ${text ?? 'nothing'}${note}`
      return ok(isUndone ? { ...told, what } : { ...write, wrote: text, what })
    }
    case 'append': {
      const what = `append ${text ?? ''}${note}`
      return ok(isUndone ? { ...told, what } : { ...write, added: text ?? '', what })
    }
    case 'cas': {
      if (!isPair(value)) return refuse(':cas needs two values')
      const [from = null, to = null] = value.map(textOf)
      const what = `cas ${from ?? 'nothing'} ${to ?? 'nothing'}`
      if (answer?.type === 'fail')
        return ok({ ...told, ...(!isEdn && { missed: from }), what: `${what}: failed` })
      return ok({ ...write, found: from, wrote: to, what: `${what}${note}` })
    }
    default:
      return refuse(`:${does} is none of :read, :write, :cas, :get, :put and :append`)
  }
}

/** `3`, `[key 3]` or `[key [version 3]]`, where a compare-and-swap has two values for the 3. */
function saidBy({ does, key, value }: Entry): { key: unknown; value: unknown; version?: unknown } {
  if (key !== undefined) return { key, value }
  const isValue = (one: unknown): boolean => (does === 'cas' ? isPair(one) : !Array.isArray(one))
  if (isValue(value) || !Array.isArray(value)) return { key: '', value }
  const [of, inner] = value as unknown[]
  if (isValue(inner) || !Array.isArray(inner)) return { key: of, value: inner }
  return { key: of, value: inner[1], version: inner[0] }
}

function isPair(value: unknown): value is readonly [unknown, unknown] {
  return Array.isArray(value) && value.length === 2 && !value.some(Array.isArray)
}

/** Porcupine's clients read an empty text where there is no key. */
function textOf(value: unknown): string | null {
  if (value === null || value === undefined || value === '') return null
  return typeof value === 'string' ? value : JSON.stringify(value)
}
