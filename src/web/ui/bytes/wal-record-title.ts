import type { CatalogTranslator } from '../../../i18n/catalog.ts'
import type { WalRecordSummary } from '../../../model/panels/bytes.ts'

export function walRecordTitle(item: WalRecordSummary, t: CatalogTranslator<'walRecords'>): string {
  if (item.entry !== null) return t('entry', item.entry)
  if (item.state !== null) return t('state', { ...item.state, vote: item.state.vote ?? t('nobody') })
  if (item.snapshot !== null) return t('snapshot', item.snapshot)
  if (item.kind === 'metadata') return t('metadata')
  return item.kind === 'crc' ? t('crc', { crc: item.crc }) : t('unknown')
}
