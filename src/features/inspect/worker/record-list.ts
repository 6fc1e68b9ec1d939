import { NumericColumn } from '../../../base/numeric-column.ts'
import { EMPTY_BYTES } from '../../../base/bytes.ts'
import { idToHex } from '../../../base/id64.ts'
import type { ParsedMemberDir } from '../../../etcd/datadir/parsed-member.ts'
import type { WalRecordIndex } from '../../../etcd/wal/wal-log.ts'
import { decodeHardState } from '../../../model/pb/raftpb-codec.ts'
import { decodeWalMetadata } from '../../../model/pb/walpb.ts'
import type { WalRecordDetails, WalRecordStatus } from '../../../model/protocol/view/bytes.ts'
import type { WalRecordFilter, WalRecordRow, WalRecordPage } from '../model/protocol.ts'
import { buildWalRecordDetails } from '../../../worker/panels/record-card.ts'
import { HEX_MEMBER_NAME_RESOLVER, buildWalRecordSummary } from '../../../worker/panels/record-item.ts'
import { formatEntryRequest } from './entry-text.ts'

const MAX_TEXT_LENGTH = 120
const MAX_ROWS = 500

/** A paged, filterable list of a WAL's records. Caches the result of the last filter. */
export class WalRecordList {
  private readonly wal: WalRecordIndex
  private readonly live: Set<number> | null
  private filtered: { readonly key: string; readonly rows: NumericColumn } | null = null

  constructor({ wal }: ParsedMemberDir) {
    this.wal = wal
    const replaced = wal.entryRecords > wal.entries
    this.live = replaced ? new Set(Array.from({ length: wal.entries }, (_, i) => wal.entryRow(i))) : null
  }

  page(filter: WalRecordFilter, from: number, count: number): WalRecordPage {
    const rows = this.rows(filter)
    const total = rows === null ? this.wal.length : rows.length
    const start = Math.max(0, Math.min(from, total))
    const length = Math.min(count, MAX_ROWS, total - start)
    const list = Array.from({ length }, (_, i) => this.row(rows === null ? start + i : rows.at(start + i)))
    return { total, from: start, rows: list }
  }

  /** Returns a record's byte-level details. Its CRC was verified when the file was read. */
  card(row: number): WalRecordDetails | null {
    const { wal } = this
    const file = wal.fileOf(row)
    if (file === undefined || row >= wal.length) return null
    const frame = wal.frame(row)
    const location = { offset: 0, bytes: frame.length, crc: wal.record(row)?.crc ?? 0 }
    const item = buildWalRecordSummary(frame, location, this.status(row), HEX_MEMBER_NAME_RESOLVER)
    const before = row === 0 ? 0 : (wal.record(row - 1)?.crc ?? 0)
    const card = buildWalRecordDetails(file.name, frame, item, before)
    return { ...card, item: { ...item, offset: wal.offset(row) } }
  }

  /** Returns the rows that match a filter, or null if the filter is empty. */
  private rows(filter: WalRecordFilter): NumericColumn | null {
    const { kind, text, term } = filter
    if (kind === '' && text === '' && term === null) return null
    const key = JSON.stringify(filter)
    if (this.filtered?.key === key) return this.filtered.rows
    const { wal } = this
    const rows = new NumericColumn('u32')
    for (let row = 0; row < wal.length; row++) {
      const type = wal.type(row) ?? 'unknown'
      if (kind !== '' && kind !== type && kind !== wal.kind(row)) continue
      if (term !== null && (type === 'crc' || type === 'metadata' || wal.term(row) !== term)) continue
      if (text === '' || this.text(row).toLowerCase().includes(text.toLowerCase())) rows.push(row)
    }
    this.filtered = { key, rows }
    return rows
  }

  private row(row: number): WalRecordRow {
    const { wal } = this
    const type = wal.type(row) ?? 'unknown'
    const isPoint = type === 'entry' || type === 'snapshot' || type === 'state'
    const text = this.text(row)
    return {
      row,
      file: wal.files.findLastIndex(({ firstRow }) => firstRow <= row),
      offset: wal.offset(row),
      bytes: wal.bytes(row),
      kind: type === 'entry' ? wal.kind(row) : type,
      index: isPoint && type !== 'state' ? wal.index(row) : null,
      term: isPoint ? wal.term(row) : null,
      text: text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text,
      replaced: this.isReplaced(row),
    }
  }

  private text(row: number): string {
    const { wal } = this
    const data = wal.record(row)?.data ?? EMPTY_BYTES
    switch (wal.type(row)) {
      case 'entry': {
        const entry = wal.entry(row)
        return entry === null ? (wal.recordErrors.get(row) ?? '') : formatEntryRequest(entry)
      }
      case 'state': {
        const state = decodeHardState(data)
        return state.ok ? `commit ${state.value.commit}, vote ${idToHex(state.value.vote)}` : state.error
      }
      case 'metadata': {
        const metadata = decodeWalMetadata(data)
        return metadata.ok
          ? `member ${idToHex(metadata.value.nodeId)}, cluster ${idToHex(metadata.value.clusterId)}`
          : metadata.error
      }
      case 'crc':
        return (wal.record(row)?.crc ?? 0).toString(16).padStart(8, '0')
      default:
        return wal.recordErrors.get(row) ?? ''
    }
  }

  private isReplaced(row: number): boolean {
    return this.live !== null && this.wal.type(row) === 'entry' && !this.live.has(row)
  }

  private status(row: number): WalRecordStatus {
    const { wal } = this
    if (this.isReplaced(row)) return 'overwritten'
    return wal.type(row) === 'entry' && wal.index(row) <= (wal.hardState?.commit ?? 0)
      ? 'committed'
      : 'durable'
  }
}
