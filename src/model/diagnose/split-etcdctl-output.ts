import { type Json, parseBigJson } from '../../base/big-json.ts'

/** One row of etcdctl output, keyed by lowercase column name. */
export type EtcdctlRow = ReadonlyMap<string, string>

/** Pasted text split into etcdctl rows (table or fields format), JSON documents and the remaining lines. */
export interface EtcdctlOutputParts {
  readonly rows: readonly EtcdctlRow[]
  readonly documents: readonly Json[]
  /** Lines that belong to neither a row nor a JSON document. */
  readonly lines: readonly string[]
}

/** For long input, read only the start, where tables are likely, and the end, where a log's latest lines are. */
const [FIRST_LINES, LAST_LINES] = [5000, 45_000]

export function splitEtcdctlOutput(text: string): EtcdctlOutputParts {
  const rows: EtcdctlRow[] = []
  const documents: Json[] = []
  const lines: string[] = []
  let header: readonly string[] = []
  let fields: Map<string, string> | null = null
  const all = text.replaceAll(ANSI, '').split(/\r?\n/)
  all.splice(FIRST_LINES, all.length - FIRST_LINES - LAST_LINES)
  for (let i = 0; i < all.length; i++) {
    const line = (all[i] ?? '').trim()
    const json = /^[[{]/.test(line) ? parseDocumentAt(all, i) : null
    if (json !== null) {
      documents.push(json.value)
      i = json.last
      continue
    }
    const cells = /^[|│]/.test(line)
      ? line
          .split(/[|│]/)
          .slice(1, -1)
          .map((cell) => cell.trim())
      : null
    const field = /^"(\w+)" : (.*)$/.exec(line)
    if (field !== null) {
      const [, name = '', value = ''] = field
      if (fields === null || (fields.has(name.toLowerCase()) && /^(ClusterID|ID)$/.test(name)))
        rows.push((fields = new Map()))
      fields.set(name.toLowerCase(), value.replaceAll('"', ''))
      continue
    }
    // Any other line, such as an empty one, ends a member's fields.
    fields = null
    if (cells === null) {
      if (line !== '' && !/^[+┌├└─┬┼┴┐┤┘-]+$/.test(line)) lines.push(line)
      continue
    }
    // No etcdctl table has one column: this is a line of text in a frame, as k9s draws it.
    if (cells.length === 1) lines.push(...cells)
    else if (cells.every((cell) => HEADING.test(cell))) header = cells.map((cell) => cell.toLowerCase())
    else if (cells.length === header.length) {
      const row = new Map(header.map((name, at) => [name, cells[at] ?? '']))
      // Skip continuation rows, which hold the rest of a wrapped cell.
      if (cells[0] !== '') rows.push(row)
    }
  }
  return { rows, documents, lines }
}

const HEADING = /^[A-Z][A-Z ]*$/
/** Matches ANSI color escape sequences. */
const ANSI = new RegExp(String.fromCharCode(0x1b) + String.raw`\[[\d;]*m`, 'g')

const MAX_DOCUMENT_LINES = 5000

/**
 * Parses a JSON document that starts at line `first` and may span many lines, as `jq` prints it. Returns null if
 * invalid.
 */
function parseDocumentAt(
  lines: readonly string[],
  first: number,
): { readonly value: Json; readonly last: number } | null {
  let depth = 0
  for (let last = first; last < Math.min(lines.length, first + MAX_DOCUMENT_LINES); last++) {
    const line = lines[last] ?? ''
    const withoutStrings = line.replaceAll(/"(?:[^"\\]|\\.)*"/g, '')
    depth += (withoutStrings.match(/[[{]/g)?.length ?? 0) - (withoutStrings.match(/[\]}]/g)?.length ?? 0)
    if (depth > 0) continue
    const parsed = parseBigJson(lines.slice(first, last + 1).join('\n'))
    return parsed.ok ? { value: parsed.value, last } : null
  }
  return null
}
