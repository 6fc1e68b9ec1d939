import { format } from 'd3'

import type { CatalogTranslator } from '../../../../i18n/catalog.ts'
import type { DiskFileInfo, DataDirFileRole } from '../../../../model/panels/disk.ts'
import { type SimMicros, formatSimTime } from '../../../../model/position.ts'

/** Formats a number with comma separators (`64,000,000`), regardless of the browser's locale. */
export const formatThousands = format(',')

export function formatFileSize({ bytes, size }: DiskFileInfo, t: CatalogTranslator<'diskPanel'>): string {
  if (bytes === size) return t('bytes', { bytes: formatThousands(bytes) })
  return t('bytesOf', { bytes: formatThousands(bytes), size: formatThousands(size) })
}

export function describeFileRole(why: DataDirFileRole, t: CatalogTranslator<'diskPanel'>): string {
  switch (why.kind) {
    case 'needed':
      return why.since === 0 ? t('needed') : t('neededSince', { since: why.since })
    case 'released':
      if (!why.willBePurged)
        return why.maxFiles === 0 ? t('releasedAll') : t('releasedStays', { most: why.maxFiles })
      return why.purgeAt === null
        ? t('releasedPurgeNext')
        : t('releasedPurgeAt', { at: formatPurgeTime(why.purgeAt) })
    case 'ready':
      return t('ready', { seq: String(why.seq) })
    case 'snapshot':
      return t('snapshotNewest', why.at)
    case 'old-snapshot':
      if (!why.willBePurged)
        return why.maxFiles === 0
          ? t('snapshotAll', why.at)
          : t('snapshotStays', { ...why.at, most: why.maxFiles })
      return why.purgeAt === null
        ? t('snapshotPurgeNext', why.at)
        : t('snapshotPurgeAt', { ...why.at, at: formatPurgeTime(why.purgeAt) })
    case 'saving':
      return t('saving', why.at)
    case 'received':
      return t('received', { index: why.index })
    default:
      return t(why.kind)
  }
}

function formatPurgeTime(at: SimMicros): string {
  return formatSimTime(at - (at % 1000))
}
