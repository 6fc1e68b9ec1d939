import { humanBytes } from '../../../../base/human-bytes.ts'
import { useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import type { BoltFileView } from '../../../../model/protocol/view/pages.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import { TreeIndexTable } from './TreeIndexTable.tsx'
import styles from './BoltPagesView.module.css'
import { BoltPageGrid } from './BoltPageGrid.tsx'
import { BoltPageTree } from './BoltPageTree.tsx'

/** Number of treeIndex rows fetched per query. */
const INDEX_ROWS = 60

/** Shows a member's bbolt file page by page, its B+tree, and the in-memory treeIndex that points into it. */
export function BoltPagesView({
  member,
  prefix,
  read,
  onRead,
}: {
  readonly member: string
  readonly prefix: string
  readonly read: number
  readonly onRead: (revision: number) => void
}) {
  const t = useT('keys')
  const key = useApp(({ view }) => (view.selection?.kind === 'key' ? view.selection.key : null))
  const [first, setFirst] = useState(0)
  const response = usePanelQuery({
    about: 'pages',
    member,
    prefix,
    first,
    rows: INDEX_ROWS,
    focus: read,
    key,
  })
  if (response === null) return <p className={styles.note}>{t('loading')}</p>
  if (typeof response === 'string') return <p className={styles.note}>{response}</p>
  const { file, index } = response.view.pages
  const pointed = findRowAtRevision(index, key, read)
  return (
    <div className={styles.view}>
      <div className={styles.file}>
        {file === null ? (
          <p className={styles.note}>{t('noFile')}</p>
        ) : typeof file === 'string' ? (
          <p className={styles.note}>{t('brokenFile', { text: file })}</p>
        ) : (
          <>
            <Sizes file={file} />
            <BoltPageGrid file={file} />
            <BoltPageTree tree={file.tree} pointed={pointed} read={read} onRead={onRead} />
          </>
        )}
      </div>
      <TreeIndexTable index={index} read={read} onFirst={setFirst} onRead={onRead} />
    </div>
  )
}

function Sizes({ file }: { readonly file: BoltFileView }) {
  const t = useT('keys')
  const { pageSize, used, free, bytes } = file
  const inUse = used * pageSize
  return (
    <p className={styles.sizes}>
      <b>
        {t('size', {
          size: humanBytes(bytes),
          used: humanBytes(inUse),
          percent: Math.round((100 * inUse) / bytes),
        })}
      </b>
      <span>{t('file', { pages: used + free, used, free })}</span>
    </p>
  )
}

/** Returns the B+tree row (`main_sub`) that a read of the selected key at revision `read` finds, or null. */
function findRowAtRevision(
  index: {
    readonly rows: readonly {
      readonly key: string
      readonly generations: readonly {
        readonly revisions: readonly { readonly main: number; readonly sub: number }[]
      }[]
    }[]
  } | null,
  key: string | null,
  read: number,
): string | null {
  const row = index?.rows.find((one) => one.key === key)
  const last = row?.generations
    .flatMap(({ revisions }) => revisions)
    .findLast(({ main }) => read === 0 || main <= read)
  return last === undefined ? null : `${last.main}_${last.sub}`
}
