import type { Translator } from '../../../i18n/translator.ts'
import type { DrawnItem } from '../../../renderer/graphics/mark.ts'

/** The kinds of item that are parts of a member's storage, in keyboard order. */
export const PART_KINDS = [
  'entry',
  'wal-segment',
  'wal-record',
  'wal-other-record',
  'key',
  'revision',
  'db-row',
  'db-page',
  'snapshot',
  'file',
] as const

/** Returns an item's accessible name. That of a storage part includes its kind. */
export function nameDrawnItem(t: Translator, { kind, text = '', member = '', path }: DrawnItem): string {
  const part = PART_KINDS.find((one) => one === kind)
  if (part === 'file') return t('stage.part file', { text, name: member })
  // In the Logs view, a snapshot is no file, and has its own text.
  return part === undefined || (part === 'snapshot' && path === undefined)
    ? text
    : t(`stage.part ${part === 'revision' ? 'db-row' : part}`, { text })
}
