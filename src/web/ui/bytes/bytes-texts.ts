import type { CatalogTranslator } from '../../../i18n/catalog.ts'
import type { WalRecordSummary } from '../../../model/panels/bytes.ts'
import type { walRecordTexts } from '../../../i18n/wal-records-texts.ts'

export type WalByteViewTranslator = CatalogTranslator<typeof walRecordTexts>

export function walRecordTitle(item: WalRecordSummary, t: WalByteViewTranslator): string {
  if (item.entry !== null) return t('entry', item.entry)
  if (item.state !== null) return t('state', { ...item.state, vote: item.state.vote ?? t('nobody') })
  if (item.snapshot !== null) return t('snapshot', item.snapshot)
  if (item.kind === 'metadata') return t('metadata')
  return item.kind === 'crc' ? t('crc', { crc: item.crc }) : t('unknown')
}
