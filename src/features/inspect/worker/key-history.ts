import { compareBytes, decodeUtf8, equalBytes, encodeUtf8 } from '../../../base/bytes.ts'
import { idToHex } from '../../../base/id64.ts'
import type { ParsedMemberDir } from '../../../etcd/datadir/parsed-member.ts'
import { formatTextOrHex } from './analysis/format-bytes.ts'
import { formatValuePreview, formatFullValue } from './analysis/format-value.ts'
import type { KeyHistoryLogEntry, KeyHistoryView, KeyRevision } from '../model/protocol.ts'
import { classifyKubeBackground } from '../../../model/kubernetes/key.ts'
import { maskStoredValue } from '../../../model/kubernetes/label.ts'
import { describeKubeRevision } from '../../../model/kubernetes/revision.ts'
import { formatEntryRequest, entryTouchesKey } from './entry-text.ts'

const MAX_ROWS = 500
const MAX_SUGGESTIONS = 20
const MAX_TEXT_LENGTH = 120

/** Returns the revisions of a key that are still in the db, and the WAL entries that touch it. */
export function buildKeyHistory(member: ParsedMemberDir, keyText: string): KeyHistoryView {
  const key = keyBytes(keyText)
  const db = member.db?.ok === true ? member.db.value : null
  const rows = db?.rows
  const id = rows?.findKeyId(key)
  const revisions: KeyRevision[] = []
  let previous: Uint8Array | null = null
  for (let i = 0; rows !== undefined && id !== undefined && i < rows.length; i++) {
    if (rows.keyId(i) !== id) continue
    const row = rows.row(i)
    if (row === null) continue
    const { kv, main, sub, tombstone } = row
    revisions.push({
      main,
      sub,
      deleted: tombstone,
      value: truncate(formatValuePreview(kv)),
      object:
        maskStoredValue(key, kv.value) === null
          ? null
          : describeKubeRevision({ key: keyText, value: kv.value, version: kv.version, previous }),
      valueBytes: kv.value.length,
      version: kv.version,
      create: kv.createRevision,
      lease: idToHex(kv.lease),
    })
    previous = tombstone ? null : kv.value
    if (revisions.length > MAX_ROWS) revisions.shift()
  }
  const similar =
    id === undefined ? (rows?.keys ?? []).filter((one) => equalBytes(one.subarray(0, key.length), key)) : []
  const background = new Set(similar.filter((one) => classifyKubeBackground(decodeUtf8(one)) !== null))
  return {
    key: formatTextOrHex(key),
    revisions,
    entries: entriesOf(member, key, db?.consistentIndex ?? 0),
    similarKeys: suggest(similar.filter((one) => !background.has(one))),
    background: { count: background.size, keys: suggest([...background]) },
    compactRevision: db?.compactRevision ?? 0,
  }
}

/** Returns the full value at a revision, or null if there is none. */
export function valueAtRevision({ db }: ParsedMemberDir, main: number, sub: number): string | null {
  const rows = db?.ok === true ? db.value.rows : undefined
  for (let i = 0; rows !== undefined && i < rows.length; i++) {
    if (rows.main(i) !== main) continue
    const row = rows.row(i)
    if (row?.sub === sub) return formatFullValue(row.kv.value)
  }
  return null
}

function entriesOf({ wal }: ParsedMemberDir, key: Uint8Array, applied: number): KeyHistoryLogEntry[] {
  const entries: KeyHistoryLogEntry[] = []
  const matches = (one: Uint8Array, end: Uint8Array): boolean =>
    end.length === 0
      ? equalBytes(one, key)
      : compareBytes(one, key) <= 0 && ((end.length === 1 && end[0] === 0) || compareBytes(key, end) < 0)
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    const kind = wal.kind(row)
    if (kind !== 'v3:put' && kind !== 'v3:delete_range' && kind !== 'v3:txn') continue
    const entry = wal.entry(row)
    if (entry === null || !entryTouchesKey(entry, matches)) continue
    const { index, term } = entry
    entries.push({
      row,
      index,
      term,
      kind,
      text: truncate(formatEntryRequest(entry)),
      pending: index > applied,
    })
    if (entries.length > MAX_ROWS) entries.shift()
  }
  return entries
}

function suggest(keys: readonly Uint8Array[]): string[] {
  return keys
    .slice(0, 10 * MAX_SUGGESTIONS)
    .sort(compareBytes)
    .slice(0, MAX_SUGGESTIONS)
    .map(formatTextOrHex)
}

/** Parses a key as it is displayed: text, or hex with a `0x` prefix. */
function keyBytes(text: string): Uint8Array {
  if (!/^0x(?:[0-9a-f]{2})+$/.test(text)) return encodeUtf8(text)
  return Uint8Array.from(text.slice(2).match(/../g) ?? [], (pair) => Number.parseInt(pair, 16))
}

function truncate(text: string): string {
  return text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text
}
