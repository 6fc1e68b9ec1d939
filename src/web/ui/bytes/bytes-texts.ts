import type { CatalogTranslator } from '../../i18n/catalog.ts'
import type { WalRecordGroup, WalStripRecord, WalStripItem } from '../../../model/protocol/view/bytes.ts'
import type { walRecordTexts } from '../../i18n/wal-records-texts.ts'

export type WalByteViewTranslator = CatalogTranslator<typeof walRecordTexts>

export function isWalRecordGroup(item: WalStripItem): item is WalRecordGroup {
  return 'records' in item
}

/** Returns the title and accessible name of a WAL record or a group of records. */
export function walStripItemTitle(item: WalStripItem, t: WalByteViewTranslator): string {
  if (!isWalRecordGroup(item)) return walRecordTitle(item, t)
  return item.first === null || item.last === null
    ? t('foldNoEntries', { records: item.records })
    : t('fold', { records: item.records, first: item.first, last: item.last })
}

export function walRecordTitle(item: WalStripRecord, t: WalByteViewTranslator): string {
  if (item.entry !== null) return t('entry', item.entry)
  if (item.state !== null) return t('state', { ...item.state, vote: item.state.vote ?? t('nobody') })
  if (item.snapshot !== null) return t('snapshot', item.snapshot)
  if (item.kind === 'metadata') return t('metadata')
  return item.kind === 'crc' ? t('crc', { crc: item.crc }) : t('unknown')
}
