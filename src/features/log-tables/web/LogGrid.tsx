import { Delete, Plus, X } from 'lucide-react'
import { useEffect, useLayoutEffect, useRef, useState, type KeyboardEvent } from 'react'

import { MAX_ENTRIES, MAX_NAME_LENGTH, type LogRow, type LogTable } from '../../../model/raft-logs/table.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { termColorStyle } from '../../../web/ui/shared/term-colors.ts'
import styles from './LogGrid.module.css'
import {
  addRow,
  clampCell,
  removeEntry,
  setTerm,
  updateRow,
  type CellPosition,
  type TableEdit,
} from './table-edits.ts'
import { useTexts } from '../../../web/ui/kit/use-t.ts'

/** An entry's status according to the answers. */
export type EntryMarker = 'safe' | 'lost' | 'compared' | 'violation'

const MOVES: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  Home: [0, -Infinity],
  End: [0, Infinity],
}

/**
 * The editable table of logs. Arrow keys move between cells, a digit sets a term and moves on, and Backspace removes an
 * entry. A keypad does the same for the mouse and for touch.
 */
export function LogGrid({
  table,
  highlightedRow,
  marksOf,
  onChange,
}: {
  readonly table: LogTable
  /** The name of the row to shade, or null. */
  readonly highlightedRow: string | null
  readonly marksOf: (row: LogRow, index: number) => readonly EntryMarker[]
  readonly onChange: (table: LogTable) => void
}) {
  const t = useTexts('logTable')
  const editor = useRef<HTMLDivElement>(null)
  const [chosen, setChosen] = useState<CellPosition>({ row: 0, index: 0 })
  const [isEditing, setEditing] = useState(false)
  const takesFocus = useRef(false)
  const cell = clampCell(table, chosen)
  const columns = Math.min(MAX_ENTRIES, Math.max(7, ...table.map(({ terms }) => terms.length)) + 1)
  const focusCell = (): void => editor.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus()
  useEffect(() => {
    if (takesFocus.current) focusCell()
    takesFocus.current = false
  })
  // Close on a click, not on blur: the keypad's removal moves what is below it, and the click would then miss.
  useLayoutEffect(() => {
    const onClick = (event: MouseEvent): void => {
      if (editor.current !== null && !event.composedPath().includes(editor.current)) setEditing(false)
    }
    addEventListener('click', onClick)
    return () => removeEventListener('click', onClick)
  }, [])
  const apply = (edit: TableEdit): void => {
    setChosen(edit.cell)
    if (edit.table !== table) onChange(edit.table)
  }
  const close = (): void => {
    focusCell()
    setEditing(false)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key } = event
    if (event.ctrlKey || event.metaKey || event.altKey) return
    const move = MOVES[key]
    if (move !== undefined)
      apply({ table, cell: clampCell(table, { row: cell.row + move[0], index: cell.index + move[1] }) })
    else if (/^[1-9]$/.test(key)) apply(setTerm(table, cell, Number(key)))
    else if ((key === 'Backspace' || key === 'Delete') && cell.index > 0) apply(removeEntry(table, cell))
    else if (key === 'Escape') setEditing(false)
    else return
    takesFocus.current = key !== 'Escape'
    event.preventDefault()
    event.stopPropagation()
  }
  const cellProps = (row: number, index: number) => {
    const isChosen = cell.row === row && cell.index === index
    return {
      type: 'button',
      tabIndex: isChosen ? 0 : -1,
      'data-editing': (isChosen && isEditing) || undefined,
      onFocus: () => setChosen({ row, index }),
      onClick: () => {
        setChosen({ row, index })
        setEditing(true)
      },
    } as const
  }
  const added = addRow(table)
  return (
    <div ref={editor} className={styles.editor}>
      <div
        className={styles.grid}
        role="grid"
        aria-label={t.grid}
        style={{ gridTemplateColumns: `max-content repeat(${columns}, minmax(22px, 54px)) minmax(0, 1fr)` }}
        onKeyDown={onKeyDown}
      >
        <div role="row" className={styles.ruler}>
          {Array.from({ length: columns + 1 }, (_, index) => (
            <span key={index} role="columnheader">
              {index === 0 ? <span className={controls.srOnly}>{t.server}</span> : index}
            </span>
          ))}
        </div>
        {table.map((one, row) => (
          <div
            key={row}
            role="row"
            data-down={one.isDown || undefined}
            data-highlighted={one.name === highlightedRow || undefined}
          >
            <span role="rowheader">
              <button {...cellProps(row, 0)} className={styles.name}>
                <b translate="no">{one.name}</b> <small>{t.rowState(one)}</small>
              </button>
            </span>
            {one.terms.map((term, i) => {
              const marks = marksOf(one, i + 1)
              return (
                <span key={i} role="gridcell">
                  <button
                    {...cellProps(row, i + 1)}
                    className={styles.entry}
                    style={termColorStyle(term)}
                    data-marks={marks.join(' ')}
                    aria-label={[t.entry(one.name, i + 1, term), ...marks.map((mark) => t.marks[mark])].join(
                      ', ',
                    )}
                  >
                    {term}
                  </button>
                </span>
              )
            })}
            {one.terms.length < MAX_ENTRIES && (
              <span role="gridcell">
                <button
                  {...cellProps(row, one.terms.length + 1)}
                  className={styles.append}
                  aria-label={t.append(one.name)}
                >
                  <Plus size={14} aria-hidden />
                </button>
              </span>
            )}
          </div>
        ))}
      </div>
      {isEditing ? (
        <Keypad table={table} cell={cell} onEdit={apply} onClose={close} />
      ) : (
        <div className={styles.keypad}>
          <button
            type="button"
            className={controls.quiet}
            disabled={added === null}
            onClick={() => {
              if (added !== null) apply(added)
              takesFocus.current = true
              setEditing(true)
            }}
          >
            <Plus size={16} aria-hidden /> {t.addServer}
          </button>
          <small>{t.editHint}</small>
        </div>
      )}
    </div>
  )
}

/** The controls for the selected cell: terms for an entry, or the name and state of a server. */
function Keypad({
  table,
  cell,
  onEdit,
  onClose,
}: {
  readonly table: LogTable
  readonly cell: CellPosition
  readonly onEdit: (edit: TableEdit) => void
  readonly onClose: () => void
}) {
  const t = useTexts('logTable')
  const row = table[cell.row]
  if (row === undefined) return null
  const update = (change: Partial<LogRow>): void =>
    onEdit({ table: updateRow(table, cell.row, change), cell })
  const used = table.flatMap(({ terms }) => terms)
  const terms = [...new Set([1, 2, 3, 4, 5, 6, 7, 8, 9, ...used, Math.max(0, ...used) + 1])].sort(
    (a, b) => a - b,
  )
  return (
    <div
      className={styles.keypad}
      role="group"
      aria-label={cell.index === 0 ? t.server : t.term}
      data-open=""
      onKeyDown={({ key }) => key === 'Escape' && onClose()}
    >
      {cell.index === 0 ? (
        <>
          <input
            className={controls.field}
            aria-label={t.name}
            size={8}
            maxLength={MAX_NAME_LENGTH}
            autoCapitalize="off"
            spellCheck={false}
            value={row.name}
            onChange={({ target }) => update({ name: target.value.replaceAll(/\W/g, '') })}
          />
          <label>
            <input
              type="checkbox"
              checked={row.isDown}
              onChange={({ target }) => update({ isDown: target.checked })}
            />
            {t.down}
          </label>
          <button
            type="button"
            className={controls.button}
            disabled={table.length === 1}
            onClick={() => onEdit({ table: table.toSpliced(cell.row, 1), cell })}
          >
            {t.removeServer}
          </button>
        </>
      ) : (
        <>
          {terms.map((term) => (
            <button
              key={term}
              type="button"
              className={styles.key}
              style={termColorStyle(term)}
              aria-label={`${t.term} ${term}`}
              onClick={() => onEdit(setTerm(table, cell, term))}
            >
              {term}
            </button>
          ))}
          <button
            type="button"
            className={controls.quiet}
            aria-label={t.removeEntry}
            title={t.removeEntry}
            onClick={() => onEdit(removeEntry(table, cell))}
          >
            <Delete size={20} aria-hidden />
          </button>
        </>
      )}
      <button type="button" className={controls.quiet} aria-label={t.done} title={t.done} onClick={onClose}>
        <X size={20} aria-hidden />
      </button>
    </div>
  )
}
