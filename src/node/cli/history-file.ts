import { parseEDNString } from 'edn-data'

import { ok, err, type Result } from '../../base/result.ts'
import type { HistoryOperation } from '../../sim/linearizability/operation.ts'

/** One invocation or completion in a client history, independent of the file format. */
interface HistoryEntry {
  readonly process: number
  readonly type: 'invoke' | 'ok' | 'fail' | 'info'
  readonly functionName: string
  /** The key in Porcupine's key-value histories, which give it as a separate field. Undefined in other formats. */
  readonly key: unknown
  readonly value: unknown
}

/**
 * An invocation paired with its response, and their positions in the file. `response` and `end` are null if there was
 * none.
 */
interface Exchange {
  readonly call: HistoryEntry
  readonly at: number
  readonly response: HistoryEntry | null
  readonly end: number | null
}

/** Matches a Jepsen log line such as `INFO  jepsen.util - 3  :invoke  :cas  [1 2]`, with or without the prefix. */
const LOG_LINE_PATTERN = /(?:^|\s)(\d+\s+:(?:invoke|ok|fail|info)\s+:.*)$/
const TYPES: readonly unknown[] = ['invoke', 'ok', 'fail', 'info'] satisfies readonly HistoryEntry['type'][]

/**
 * Parses a register or key-value history in Jepsen's log or EDN format, or in Porcupine's. Times are 1-based positions
 * in the file. In a log, a failed compare-and-swap means that the value was different, as Porcupine assumes. In EDN it
 * means only that nothing changed.
 */
export function parseJepsenHistory(text: string): Result<readonly HistoryOperation[]> {
  const isEdn = /^\s*[;[({#]/.test(text)
  const entries = isEdn ? parseEdnEntries(text) : ok(parseLogEntries(text))
  if (!entries.ok) return entries
  const exchanges = pairEntries(entries.value)
  if (!exchanges.ok) return exchanges
  const operations: HistoryOperation[] = []
  for (const exchange of exchanges.value) {
    const operation = toOperation(exchange, isEdn)
    if (!operation.ok) return err(`entry ${exchange.at}: ${operation.error}`)
    operations.push(operation.value)
  }
  return operations.length > 0 ? ok(operations) : err('it has no history of registers or keys')
}

/** Parses an EDN history. Entries from processes that are not clients, such as the nemesis, are null. */
function parseEdnEntries(text: string): Result<readonly (HistoryEntry | null)[]> {
  let forms: readonly unknown[]
  try {
    const options = { mapAs: 'object', keywordAs: 'string', listAs: 'array' } as const
    forms = parseEDNString(`[${text}\n]`, options) as readonly unknown[]
  } catch {
    return err('it is not EDN')
  }
  const [first] = forms
  const entries: (HistoryEntry | null)[] = []
  for (const form of forms.length === 1 && Array.isArray(first) ? (first as unknown[]) : forms) {
    const entry = parseEdnEntry(form)
    if (!entry.ok) return err(`entry ${entries.length + 1} ${entry.error}`)
    entries.push(entry.value)
  }
  return ok(entries)
}

function parseEdnEntry(form: unknown): Result<HistoryEntry | null> {
  const map = typeof form === 'object' && form !== null && 'val' in form ? form.val : form
  if (typeof map !== 'object' || map === null) return err('is not an operation')
  const { process, type, f, key, value } = map as Readonly<Record<string, unknown>>
  if (!TYPES.includes(type) || typeof f !== 'string') return err('has no :type and :f of an operation')
  return ok(
    typeof process === 'number'
      ? { process, type: type as HistoryEntry['type'], functionName: f, key, value }
      : null,
  )
}

function parseLogEntries(text: string): readonly (HistoryEntry | null)[] {
  const lines = text.split('\n').map((line) => LOG_LINE_PATTERN.exec(line.trimEnd())?.[1])
  const options = { keywordAs: 'string', listAs: 'array' } as const
  const forms = parseEDNString(`[${lines.map((line) => `[${line ?? ''}]\n`).join('')}]`, options)
  return (forms as readonly (readonly unknown[])[]).map(([process, type, functionName, value]) =>
    typeof process === 'number'
      ? {
          process,
          type: type as HistoryEntry['type'],
          functionName: String(functionName),
          key: undefined,
          value,
        }
      : null,
  )
}

/**
 * Pairs invocations with their responses, in call order. If a process invokes again first, its earlier call has no
 * response.
 */
function pairEntries(entries: readonly (HistoryEntry | null)[]): Result<readonly Exchange[]> {
  const exchanges: Exchange[] = []
  const open = new Map<number, number>()
  for (const [i, entry] of entries.entries()) {
    if (entry === null) continue
    const { process, type } = entry
    if (type === 'invoke') {
      open.set(process, exchanges.length)
      exchanges.push({ call: entry, at: i + 1, response: null, end: null })
      continue
    }
    const index = open.get(process)
    const begun = index === undefined ? undefined : exchanges[index]
    if (index === undefined || begun === undefined)
      return err(`entry ${i + 1} answers process ${process}, which has no pending call`)
    open.delete(process)
    if (type !== 'info') exchanges[index] = { ...begun, response: entry, end: i + 1 }
  }
  return ok(exchanges)
}

function toOperation({ call, at, response, end }: Exchange, isEdn: boolean): Result<HistoryOperation> {
  const { functionName } = call
  const isOk = response?.type === 'ok'
  const { key, value, version } = unpackValue(isOk ? response : call)
  const base = { client: String(call.process), key: valueToString(key) ?? '', call: at }
  const completed = { ...base, end, ...(typeof version === 'number' && isOk && { version }) }
  // Porcupine draws no conclusion from a failed operation, except for a compare-and-swap.
  const write = isOk ? completed : { ...base, end: null }
  const isUndone = response?.type === 'fail' && isEdn
  const note = isOk ? '' : isUndone ? ': failed' : ': no answer'
  const text = valueToString(value)
  switch (functionName) {
    case 'read':
    case 'get':
      return ok(
        isOk
          ? { ...completed, found: text, what: `${functionName}: ${text ?? 'nothing'}` }
          : { ...completed, what: `${functionName}${note}` },
      )
    case 'write':
    case 'put': {
      const what = `${functionName} ${text ?? 'nothing'}${note}`
      return ok(isUndone ? { ...completed, what } : { ...write, wrote: text, what })
    }
    case 'append': {
      const what = `append ${text ?? ''}${note}`
      return ok(isUndone ? { ...completed, what } : { ...write, added: text ?? '', what })
    }
    case 'cas': {
      if (!isPair(value)) return err(':cas needs two values')
      const [from = null, to = null] = value.map(valueToString)
      const what = `cas ${from ?? 'nothing'} ${to ?? 'nothing'}`
      if (response?.type === 'fail')
        return ok({ ...completed, ...(!isEdn && { missed: from }), what: `${what}: failed` })
      return ok({ ...write, found: from, wrote: to, what: `${what}${note}` })
    }
    default:
      return err(`:${functionName} is none of :read, :write, :cas, :get, :put and :append`)
  }
}

/**
 * Extracts the key, value and version from `3`, `[key 3]` or `[key [version 3]]`. A compare-and-swap has a pair in
 * place of the 3.
 */
function unpackValue({ functionName, key, value }: HistoryEntry): {
  key: unknown
  value: unknown
  version?: unknown
} {
  if (key !== undefined) return { key, value }
  const isValue = (one: unknown): boolean => (functionName === 'cas' ? isPair(one) : !Array.isArray(one))
  if (isValue(value) || !Array.isArray(value)) return { key: '', value }
  const [of, inner] = value as unknown[]
  if (isValue(inner) || !Array.isArray(inner)) return { key: of, value: inner }
  return { key: of, value: inner[1], version: inner[0] }
}

function isPair(value: unknown): value is readonly [unknown, unknown] {
  return Array.isArray(value) && value.length === 2 && !value.some(Array.isArray)
}

/**
 * Converts a value to a string, or to null if it is missing. Porcupine's clients read a missing key as an empty string.
 */
function valueToString(value: unknown): string | null {
  if (value === null || value === undefined || value === '') return null
  return typeof value === 'string' ? value : JSON.stringify(value)
}
