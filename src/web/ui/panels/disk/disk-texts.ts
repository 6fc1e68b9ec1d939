import { format } from 'd3'

import type { AreaT } from '../../../i18n/catalogue.ts'
import { disk as en } from './en.ts'
import { disk as zh } from './zh.ts'
import type { FileView, FileReason } from '../../../../model/protocol/view/disk.ts'
import type { SimMicros } from '../../../../model/position.ts'
import { printMicros } from '../../../../model/position-text.ts'

export const diskTexts = { en, zh }

export type DiskT = AreaT<typeof en>

/** `64,000,000`, the same in every browser. */
export const grouped = format(',')

/** The entry that a log file begins with: its name says so, in hexadecimal. null for any other file. */
export function firstEntryOf(name: string): number | null {
  const named = /^[0-9a-f]{16}-([0-9a-f]{16})\.wal$/.exec(name)?.[1]
  return named === undefined ? null : Math.max(1, Number.parseInt(named, 16))
}

export function sizeText({ bytes, size }: FileView, t: DiskT): string {
  if (bytes === size) return t('bytes', { bytes: grouped(bytes) })
  return t('bytesOf', { bytes: grouped(bytes), size: grouped(size) })
}

export function reasonText(why: FileReason, t: DiskT): string {
  switch (why.kind) {
    case 'needed':
      return why.since === 0 ? t('needed') : t('neededSince', { since: why.since })
    case 'released':
      if (!why.goes) return why.most === 0 ? t('releasedAll') : t('releasedStays', { most: why.most })
      return why.purgeAt === null ? t('releasedGoesSoon') : t('releasedGoes', { at: purgeText(why.purgeAt) })
    case 'ready':
      return t('ready', { seq: String(why.seq) })
    case 'snapshot':
      return t('snapshotNewest', why.at)
    case 'old-snapshot':
      if (!why.goes)
        return why.most === 0 ? t('snapshotAll', why.at) : t('snapshotStays', { ...why.at, most: why.most })
      return why.purgeAt === null
        ? t('snapshotGoesSoon', why.at)
        : t('snapshotGoes', { ...why.at, at: purgeText(why.purgeAt) })
    case 'saving':
      return t('saving', why.at)
    case 'received':
      return t('received', { index: why.index })
    default:
      return t(why.kind)
  }
}

function purgeText(at: SimMicros): string {
  return printMicros(at - (at % 1000))
}
