import { type Json, parseBigJson } from '../../base/big-json.ts'

/** A row of what etcdctl printed: its columns by their names, in small letters. */
export type PrintedRow = ReadonlyMap<string, string>

/** Tables, comma-separated lines, fields and JSON of `endpoint status`, `endpoint health` and `member list`, and every other line. */
export interface PastedText {
  readonly rows: readonly PrintedRow[]
  readonly documents: readonly Json[]
  /** What is none of these. */
  readonly lines: readonly string[]
}

/** Of a longer text its beginning is read, where tables may stand, and its end: that of a log is the present. */
const [FIRST_LINES, LAST_LINES] = [5000, 45_000]

export function rowsIn(text: string): PastedText {
  const rows: PrintedRow[] = []
  const documents: Json[] = []
  const lines: string[] = []
  let header: readonly string[] = []
  let fields: Map<string, string> | null = null
  const all = text.replaceAll(ANSI, '').split(/\r?\n/)
  all.splice(FIRST_LINES, all.length - FIRST_LINES - LAST_LINES)
  for (let i = 0; i < all.length; i++) {
    const line = (all[i] ?? '').trim()
    const json = /^[[{]/.test(line) ? documentAt(all, i) : null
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
    // An empty line ends a member's fields.
    fields = null
    if (cells === null) {
      if (line !== '' && !/^[+┌├└─┬┼┴┐┤┘-]+$/.test(line)) lines.push(line)
      continue
    }
    if (cells.every((cell) => HEADING.test(cell))) header = cells.map((cell) => cell.toLowerCase())
    else if (cells.length === header.length) {
      const row = new Map(header.map((name, at) => [name, cells[at] ?? '']))
      // A cell that was too wide goes on in the next row.
      if (cells[0] !== '') rows.push(row)
    }
  }
  return { rows, documents, lines }
}

const HEADING = /^[A-Z][A-Z ]*$/
/** Colours of a terminal. */
const ANSI = new RegExp(String.fromCharCode(0x1b) + String.raw`\[[\d;]*m`, 'g')

const DOCUMENT_LINES_MOST = 5000

/** JSON that begins on a line and may go on over many, as `jq` prints it. */
function documentAt(
  lines: readonly string[],
  first: number,
): { readonly value: Json; readonly last: number } | null {
  let depth = 0
  for (let last = first; last < Math.min(lines.length, first + DOCUMENT_LINES_MOST); last++) {
    const line = lines[last] ?? ''
    const bare = line.replaceAll(/"(?:[^"\\]|\\.)*"/g, '')
    depth += (bare.match(/[[{]/g)?.length ?? 0) - (bare.match(/[\]}]/g)?.length ?? 0)
    if (depth > 0) continue
    const parsed = parseBigJson(lines.slice(first, last + 1).join('\n'))
    return parsed.ok ? { value: parsed.value, last } : null
  }
  return null
}
