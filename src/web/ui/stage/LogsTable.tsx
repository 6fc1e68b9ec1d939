import { memo } from 'react'

import { termAtIndex, type MemberView, type World } from '../../../model/frames/world.ts'
import { formatEntryLabel } from '../../../i18n/format.ts'
import { logsViewTexts } from '../../../i18n/logs-view-texts.ts'
import { useT, useTexts } from '../kit/use-t.ts'
import { boxAround, boxCenter } from '../../../renderer/shared/geometry.ts'
import type { DrawnItem } from '../../../renderer/shared/mark.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'
import controls from '../kit/controls.module.css'
import { getIndexBounds, listColumnIndexes, openLogItem } from './log-navigation.ts'
import styles from './LogsControls.module.css'
import { boxStyle } from './StageHitTargets.tsx'
import { useLogCursor } from './use-log-cursor.ts'

/** Log indexes, both inclusive. */
type IndexRange = NonNullable<DrawnItem['range']>

/** The least width and height of a cell's button, in pixels (WCAG 2.5.8). */
const MIN_CELL_SIZE = 24

/**
 * The Logs view as an invisible table, with a row per member and a column per drawn index or fold. If `isInteractive`,
 * each cell has a button over its drawn box, and the table is one tab stop.
 */
export const LogsTable = memo(function LogsTable({
  world,
  items,
  isInteractive,
}: {
  readonly world: World
  readonly items: readonly DrawnItem[]
  readonly isInteractive: boolean
}) {
  const { lang } = useT()
  const texts = useTexts(logsViewTexts)
  const session = useSession()
  const selected = useApp(({ view }) => (view.selection?.kind === 'entry' ? view.selection : null))
  const members = items.flatMap(({ kind, member }) =>
    kind === 'member' ? world.members.filter(({ name }) => name === member) : [],
  )
  const { tabStop, tableProps } = useLogCursor(members, items, selected)
  const columns = listColumns(listColumnIndexes(items), getIndexBounds(world))

  const renderItem = (item: DrawnItem, member: MemberView) => {
    const { id, kind, entry, range, box } = item
    const content =
      entry &&
      session.store.getState().run.entries.get(entryIndexTermKey(entry.index, entry.term), member.name)
    const text =
      entry === undefined
        ? range && texts[kind === 'fold' ? 'fold' : 'snapshot'](range)
        : texts.cell({
            member: member.name,
            ...entry,
            content: content === undefined ? '…' : formatEntryLabel(content, lang),
            state: texts[getEntryState(member, entry.index)],
          })
    if (!isInteractive || kind === 'snapshot')
      return (
        <span key={id} className={controls.srOnly} data-row={member.name} data-index={entry?.index}>
          {text}
        </span>
      )
    const size = [Math.max(MIN_CELL_SIZE, box.width), Math.max(MIN_CELL_SIZE, box.height)] as const
    return (
      <button
        key={id}
        type="button"
        className={styles.cell}
        style={boxStyle(boxAround(boxCenter(box), ...size))}
        tabIndex={item === tabStop ? 0 : -1}
        data-row={member.name}
        data-index={entry?.index ?? range?.last}
        aria-label={text}
        aria-pressed={
          entry &&
          selected?.member === member.name &&
          selected.index === entry.index &&
          (selected.term || entry.term) === entry.term
        }
        onClick={() => openLogItem(session, item, items)}
      />
    )
  }

  return (
    <table className={styles.table} aria-label={texts.table} {...tableProps}>
      <thead>
        <tr>
          {[texts.member, ...columns.map(texts.column)].map((heading) => (
            <th key={heading} scope="col">
              <span className={controls.srOnly}>{heading}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {members.map((member) => {
          const row = items.filter((item) => isInLog(item, member))
          return (
            <tr key={member.name}>
              <th scope="row">
                <span className={controls.srOnly}>{member.name}</span>
              </th>
              {columns.map((column) => {
                const own = row.filter((item) => overlaps(item, column))
                return (
                  <td key={column.first}>
                    {own.map((item) => renderItem(item, member))}
                    {own.length === 0 && <span className={controls.srOnly}>{texts.noEntry}</span>}
                  </td>
                )
              })}
            </tr>
          )
        })}
      </tbody>
    </table>
  )
})

/** Returns a column for each of the ascending `indexes`, and one for each gap around them, from 1 to the last index. */
function listColumns(indexes: readonly number[], { last }: IndexRange): readonly IndexRange[] {
  const starts = [...new Set([1, ...indexes.flatMap((index) => [index, index + 1])])].filter(
    (index) => index <= last,
  )
  return starts.map((first, i) => ({ first, last: (starts[i + 1] ?? last + 1) - 1 }))
}

/** Returns whether an item is part of a member's log. An entry that is falling out after a truncation is not. */
function isInLog({ kind, member: name, entry, range }: DrawnItem, member: MemberView): boolean {
  if (name !== member.name) return false
  return (
    range !== undefined ||
    (kind === 'entry' && entry !== undefined && termAtIndex(member, entry.index) === entry.term)
  )
}

function overlaps({ entry, range }: DrawnItem, column: IndexRange): boolean {
  return range === undefined
    ? entry?.index === column.first
    : range.first <= column.last && range.last >= column.first
}

function getEntryState({ applied, commit, durable }: MemberView, index: number) {
  if (index <= applied) return 'applied'
  if (index <= commit) return 'committed'
  return index <= durable ? 'durable' : 'buffered'
}
