import { entryLabel } from '../../../i18n/part.ts'
import { useT } from '../../../i18n/use-t.ts'
import type { World } from '../../../../model/protocol/view/world.ts'
import { useApp } from '../../../session/session-context.tsx'
import { entryKey } from '../../../session/store/entry-texts.ts'
import { termAt } from '../../../../model/explain/term-at.ts'
import { keyName, readable } from '../key-text.ts'
import { Heading, IsDown, useKeySpace, type FigureProps } from './parts.tsx'
import { rowsOf, type Change, type Row } from './rows-of.ts'
import styles from './Subject.module.css'
import { subjectTexts } from './subject-texts.ts'

/** So many revisions are shown: the last ones. */
const ROWS = 5

/** The last revisions as they lie in the data file; where a compaction took one, its place. */
export function Rows({ member, world }: FigureProps) {
  const t = useT(subjectTexts)
  const space = useKeySpace(member.name, ROWS + 1)
  const rows = space == null ? [] : rowsOf(space)
  return (
    <>
      <Heading aside={space == null ? '' : `${t('revision')} ${space.revision}`}>
        {t('rowsOf', member)}
      </Heading>
      {space === null && <IsDown member={member} />}
      {space != null && rows.length === 0 && <p className={styles.note}>{t('noKeys')}</p>}
      <RowList rows={rows} meant={meantRow(rows, world)} />
    </>
  )
}

/** The place of the row that the last request has read, where it asked for an old value; else of the newest. */
function meantRow(rows: readonly Row[], { clients }: World): number {
  const last = clients
    .flatMap(({ requests }) => requests)
    .toSorted((a, b) => a.sentAt - b.sentAt)
    .at(-1)
  const { what } = last ?? {}
  if (last?.state !== 'ok' || what?.verb !== 'get' || what.revision === undefined) return rows.length - 1
  const asked = what.revision
  return rows.findLastIndex(
    ({ revision, changes }) => revision <= asked && changes.some(({ key }) => key === what.key),
  )
}

function RowList({ rows, meant }: { readonly rows: readonly Row[]; readonly meant: number }) {
  const t = useT(subjectTexts)
  return (
    <ol className={styles.rows}>
      {rows.map(({ revision, changes }, i) => (
        <li key={revision} data-gone={changes.length === 0 || undefined} data-new={i === meant || undefined}>
          <b>{revision}</b>
          {changes.length === 0 ? <i>{t('compacted')}</i> : <Written changes={changes} />}
        </li>
      ))}
    </ol>
  )
}

function Written({ changes }: { readonly changes: readonly Change[] }) {
  const t = useT(subjectTexts)
  const words = changes.map((one) =>
    one.kind === 'put' ? `${keyName(one.key)}=${readable(one.value)}` : `${keyName(one.key)} ${t('deleted')}`,
  )
  return <code>{words.join(', ')}</code>
}

/** In px: how far apart the rows are, and how wide the gap is that the lines cross. */
const PITCH = 42
const GAP = 48

/** The index beside the rows: every key with its revisions, and a line from each to its row. */
export function Index({ member, world }: FigureProps) {
  const t = useT(subjectTexts)
  const space = useKeySpace(member.name, ROWS)
  if (space === null) return <IsDown member={member} />
  const rows = space === undefined ? [] : rowsOf(space)
  const pointers = rows
    .flatMap(({ revision, changes }, row) => changes.map(({ key }) => ({ key, revision, row })))
    .sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : a.row - b.row))
  const meant = meantRow(rows, world)
  const y = (place: number): number => place * PITCH + 18
  return (
    <div className={styles.index}>
      <Heading aside={t('byKey')}>{t('index')}</Heading>
      <span />
      <Heading aside={t('byRevision')}>{t('rowsOf', member)}</Heading>
      <ol className={styles.pointers}>
        {pointers.map(({ key, revision, row }, i) => (
          <li
            key={`${key} ${revision}`}
            data-first={pointers[i - 1]?.key !== key || undefined}
            data-last={pointers[i + 1]?.key !== key || undefined}
            data-new={row === meant || undefined}
          >
            <code>{pointers[i - 1]?.key === key ? '' : keyName(key)}</code>
            <b>{revision}</b>
          </li>
        ))}
      </ol>
      <svg width={GAP} height={Math.max(rows.length, pointers.length) * PITCH} aria-hidden>
        {pointers.map(({ key, row }, i) => (
          <path
            key={`${key} ${row}`}
            data-new={row === meant || undefined}
            d={`M0 ${y(i)}C${GAP / 2} ${y(i)} ${GAP / 2} ${y(row)} ${GAP} ${y(row)}`}
          />
        ))}
      </svg>
      <RowList rows={rows} meant={meant} />
    </div>
  )
}

/** The three numbers of the last entries: their place in the log, the revision that they made, and the version of their key. */
export function Numbers({ member }: FigureProps) {
  const t = useT(subjectTexts)
  const space = useKeySpace(member.name, ROWS)
  const entries = useApp(({ run }) => run.entries)
  if (space === null) return <IsDown member={member} />
  const rows = space === undefined ? [] : rowsOf(space)
  const indexes = Array.from({ length: ROWS }, (_, i) => member.last.index - ROWS + 1 + i)
  const lines = indexes.flatMap((index) => {
    const entry = entries.get(entryKey(index, termAt(member, index)), member.name)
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
                <Written changes={row.changes} />
              ) : (
                <i>{entry.kind === 'no-op' ? t('newLeader') : entryLabel(entry, t.lang)}</i>
              )}
            </td>
            <td>{row?.changes.map((one) => (one.kind === 'put' ? one.version : 0)).join(', ')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
