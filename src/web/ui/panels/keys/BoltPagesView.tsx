import { humanBytes } from '../../../../base/human-bytes.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import type { BoltFileView } from '../../../../model/protocol/view/pages.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import styles from './BoltPagesView.module.css'
import { BoltPageGrid } from './BoltPageGrid.tsx'
import { BoltPageTree } from './BoltPageTree.tsx'
import { keyPanelTexts } from '../../../i18n/keys-texts.ts'

/** Shows a member's bbolt file page by page, and the rows of the leaves around the selected key or the read line. */
export function BoltPagesView({
  member,
  read,
  onRead,
}: {
  readonly member: string
  readonly read: number
  readonly onRead: (revision: number) => void
}) {
  const t = useT(keyPanelTexts)
  const key = useApp(({ view }) => (view.selection?.kind === 'key' ? view.selection.key : null))
  const response = usePanelQuery({ about: 'pages', member, focus: read, key })
  if (response === null) return <p className={styles.note}>{t('loading')}</p>
  if (typeof response === 'string') return <p className={styles.note}>{response}</p>
  const { file } = response.view.pages
  if (file === null) return <p className={styles.note}>{t('noFile')}</p>
  if (typeof file === 'string') return <p className={styles.note}>{t('brokenFile', { text: file })}</p>
  return (
    <div className={styles.view}>
      <Sizes file={file} />
      <BoltPageGrid file={file} />
      <BoltPageTree tree={file.tree} read={read} onRead={onRead} />
    </div>
  )
}

function Sizes({ file }: { readonly file: BoltFileView }) {
  const t = useT(keyPanelTexts)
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
