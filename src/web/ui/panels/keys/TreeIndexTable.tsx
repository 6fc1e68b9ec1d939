import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { KeyIndexGeneration, TreeIndexView } from '../../../../model/protocol/view/pages.ts'
import controls from '../../kit/controls.module.css'
import { GlossaryTerm } from '../../kit/GlossaryTerm.tsx'
import { formatKeyForDisplay, truncateMiddle } from '../key-text.ts'
import styles from './BoltPagesView.module.css'

/**
 * Shows etcd's in-memory treeIndex: each key with its generations. The revision that a read at the read line would find
 * is marked.
 */
export function TreeIndexTable({
  index,
  read,
  onFirst,
  onRead,
}: {
  readonly index: TreeIndexView | null
  readonly read: number
  readonly onFirst: (first: number) => void
  readonly onRead: (revision: number) => void
}) {
  const t = useT('keys')
  return (
    <section className={styles.index} aria-label={t('index')}>
      <p className={styles.sizes}>
        <b>
          <GlossaryTerm about="tree-index">{t('index')}</GlossaryTerm>
        </b>
        <span>{index === null ? t('noIndex') : t('indexHint')}</span>
      </p>
      {index !== null && (
        <>
          <table>
            <tbody>
              {index.rows.map((row) => (
                <KeyRow key={row.key} row={row} read={read} onRead={onRead} />
              ))}
            </tbody>
          </table>
          {index.keys > index.rows.length && (
            <p className={styles.sizes}>
              <button
                type="button"
                className={controls.button}
                disabled={index.first === 0}
                onClick={() => onFirst(Math.max(0, index.first - index.rows.length))}
              >
                {t('earlier')}
              </button>
              <button
                type="button"
                className={controls.button}
                disabled={index.first + index.rows.length >= index.keys}
                onClick={() => onFirst(index.first + index.rows.length)}
              >
                {t('later')}
              </button>
              <span>{`${index.first + 1}–${index.first + index.rows.length} / ${index.keys}`}</span>
            </p>
          )}
        </>
      )}
    </section>
  )
}

function KeyRow({
  row,
  read,
  onRead,
}: {
  readonly row: TreeIndexView['rows'][number]
  readonly read: number
  readonly onRead: (revision: number) => void
}) {
  const t = useT('keys')
  const session = useSession()
  const selected = useApp(({ view }) => view.selection?.kind === 'key' && view.selection.key === row.key)
  const { key, generations, more } = row
  const name = formatKeyForDisplay(key)
  const found = generations
    .flatMap(({ revisions }) => revisions)
    .findLast(({ main }) => read === 0 || main <= read)
  return (
    <tr data-selected={selected || undefined}>
      <th scope="row">
        <button
          type="button"
          aria-pressed={selected}
          title={name}
          onClick={() => session.select(selected ? null : { kind: 'key', key })}
        >
          {truncateMiddle(name, 18)}
        </button>
      </th>
      <td>
        {more > 0 && <span className={styles.more}>{t('indexMore', { n: more })}</span>}
        {generations.map((generation, i) => (
          <Generation key={i} generation={generation} found={found?.main ?? 0} onRead={onRead} />
        ))}
      </td>
    </tr>
  )
}

function Generation({
  generation,
  found,
  onRead,
}: {
  readonly generation: KeyIndexGeneration
  readonly found: number
  readonly onRead: (revision: number) => void
}) {
  const t = useT('keys')
  const { revisions, more, closed } = generation
  return (
    <span className={styles.generation}>
      {more > 0 && <span className={styles.more}>{t('indexMore', { n: more })}</span>}
      {revisions.map(({ main, sub }, i) => (
        <button
          key={`${main}_${sub}`}
          type="button"
          data-found={main === found || undefined}
          onClick={() => onRead(main)}
        >
          {sub === 0 ? main : `${main}_${sub}`}
          {closed && i === revisions.length - 1 ? '×' : ''}
        </button>
      ))}
    </span>
  )
}
