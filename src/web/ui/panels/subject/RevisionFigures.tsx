import { formatEntryLabel } from '../../../i18n/format.ts'
import { useT } from '../../../i18n/use-t.ts'
import type { World } from '../../../../model/protocol/view/world.ts'
import { useApp } from '../../../session/session-context.tsx'
import { entryIndexTermKey } from '../../../session/store/entry-store.ts'
import { termAtIndex } from '../../../../model/explain/term-at-index.ts'
import { formatKeyForDisplay, bytesToDisplayText } from '../key-text.ts'
import { FigureHeading, MemberDownNote, useKeySpace, type FigureProps } from './figure-parts.tsx'
import { toRevisionFigureRows, type KeyChange, type RevisionFigureRow } from './revision-rows.ts'
import styles from './StoryFigure.module.css'

/** Number of most recent revisions to show. */
const ROWS = 5

/** Shows the latest revisions as rows of the bbolt file, with a placeholder for each compacted one. */
export function RevisionRowsFigure({ member, world }: FigureProps) {
  const t = useT('storyFigure')
  const space = useKeySpace(member.name, ROWS + 1)
  const rows = space == null ? [] : toRevisionFigureRows(space)
  return (
    <>
      <FigureHeading aside={space == null ? '' : `${t('revision')} ${space.revision}`}>
        {t('rowsOf', member)}
      </FigureHeading>
      {space === null && <MemberDownNote member={member} />}
      {space != null && rows.length === 0 && <p className={styles.note}>{t('noKeys')}</p>}
      <RowList rows={rows} highlighted={highlightedRowIndex(rows, world)} />
    </>
  )
}

/**
 * Returns the index of the row to highlight: the one that the last request read if it asked for an old revision, or
 * else the newest.
 */
function highlightedRowIndex(rows: readonly RevisionFigureRow[], { clients }: World): number {
  const last = clients
    .flatMap(({ requests }) => requests)
    .toSorted((a, b) => a.sentAt - b.sentAt)
    .at(-1)
  const { what } = last ?? {}
  if (last?.state !== 'ok' || what?.verb !== 'get' || what.revision === undefined) return rows.length - 1
  const readRevision = what.revision
  return rows.findLastIndex(
    ({ revision, changes }) => revision <= readRevision && changes.some(({ key }) => key === what.key),
  )
}

function RowList({
  rows,
  highlighted,
}: {
  readonly rows: readonly RevisionFigureRow[]
  readonly highlighted: number
}) {
  const t = useT('storyFigure')
  return (
    <ol className={styles.rows}>
      {rows.map(({ revision, changes }, i) => (
        <li
          key={revision}
          data-gone={changes.length === 0 || undefined}
          data-new={i === highlighted || undefined}
        >
          <b>{revision}</b>
          {changes.length === 0 ? <i>{t('compacted')}</i> : <ChangeList changes={changes} />}
        </li>
      ))}
    </ol>
  )
}

function ChangeList({ changes }: { readonly changes: readonly KeyChange[] }) {
  const t = useT('storyFigure')
  const labels = changes.map((one) =>
    one.kind === 'put'
      ? `${formatKeyForDisplay(one.key)}=${bytesToDisplayText(one.value)}`
      : `${formatKeyForDisplay(one.key)} ${t('deleted')}`,
  )
  return <code>{labels.join(', ')}</code>
}

/** Row spacing, and width of the gap that the connecting lines cross, in pixels. */
const PITCH = 42
const GAP = 48

/** Shows the in-memory index beside the rows: each key with its revisions, and a line from each revision to its row. */
export function TreeIndexFigure({ member, world }: FigureProps) {
  const t = useT('storyFigure')
  const space = useKeySpace(member.name, ROWS)
  if (space === null) return <MemberDownNote member={member} />
  const rows = space === undefined ? [] : toRevisionFigureRows(space)
  const pointers = rows
    .flatMap(({ revision, changes }, row) => changes.map(({ key }) => ({ key, revision, row })))
    .sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : a.row - b.row))
  const highlighted = highlightedRowIndex(rows, world)
  const y = (position: number): number => position * PITCH + 18
  return (
    <div className={styles.index}>
      <FigureHeading aside={t('byKey')}>{t('index')}</FigureHeading>
      <span />
      <FigureHeading aside={t('byRevision')}>{t('rowsOf', member)}</FigureHeading>
      <ol className={styles.pointers}>
        {pointers.map(({ key, revision, row }, i) => (
          <li
            key={`${key} ${revision}`}
            data-first={pointers[i - 1]?.key !== key || undefined}
            data-last={pointers[i + 1]?.key !== key || undefined}
            data-new={row === highlighted || undefined}
          >
            <code>{pointers[i - 1]?.key === key ? '' : formatKeyForDisplay(key)}</code>
            <b>{revision}</b>
          </li>
        ))}
      </ol>
      <svg width={GAP} height={Math.max(rows.length, pointers.length) * PITCH} aria-hidden>
        {pointers.map(({ key, row }, i) => (
          <path
            key={`${key} ${row}`}
            data-new={row === highlighted || undefined}
            d={`M0 ${y(i)}C${GAP / 2} ${y(i)} ${GAP / 2} ${y(row)} ${GAP} ${y(row)}`}
          />
        ))}
      </svg>
      <RowList rows={rows} highlighted={highlighted} />
    </div>
  )
}

/**
 * Shows three numbers for each of the latest entries: its log index, the revision it created, and its key's version.
 */
export function IndexRevisionVersionFigure({ member }: FigureProps) {
  const t = useT('storyFigure')
  const space = useKeySpace(member.name, ROWS)
  const entries = useApp(({ run }) => run.entries)
  if (space === null) return <MemberDownNote member={member} />
  const rows = space === undefined ? [] : toRevisionFigureRows(space)
  const indexes = Array.from({ length: ROWS }, (_, i) => member.last.index - ROWS + 1 + i)
  const lines = indexes.flatMap((index) => {
    const entry = entries.get(entryIndexTermKey(index, termAtIndex(member, index)), member.name)
    return entry === undefined
      ? []
      : [{ entry, row: rows.find(({ changes }) => changes[0]?.index === index) }]
  })
  const first = lines.findIndex(({ entry }) => entry.asked !== undefined)
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col">{t('entry')}</th>
          <th scope="col">{t('revision')}</th>
          <th scope="col">{t('written')}</th>
          <th scope="col">{t('version')}</th>
        </tr>
      </thead>
      <tbody>
        {lines.slice(Math.max(0, first)).map(({ entry, row }) => (
          <tr key={entry.index} data-new={entry.index === member.last.index || undefined}>
            <td>{entry.index}</td>
            <td>{row?.revision}</td>
            <td>
              {row !== undefined ? (
                <ChangeList changes={row.changes} />
              ) : (
                <i>{entry.kind === 'no-op' ? t('newLeader') : formatEntryLabel(entry, t.lang)}</i>
              )}
            </td>
            <td>{row?.changes.map((one) => (one.kind === 'put' ? one.version : 0)).join(', ')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
