import { useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import type { KeySpaceView } from '../../../../model/protocol/view/keys.ts'
import controls from '../../kit/controls.module.css'
import { useElementSize } from '../../kit/use-size.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import { WatchList } from './WatchList.tsx'
import styles from './KeysPanel.module.css'
import { formatKeyForDisplay } from '../key-text.ts'
import { LeaseList } from './LeaseList.tsx'
import { revisionColumnsThatFit } from './revision-axis.ts'
import { KeyTimeline } from './KeyTimeline.tsx'
import { RevisionZoomBar, type RevisionZoom } from './RevisionZoomBar.tsx'
import { computeKeyTimelineWidths } from './timeline-widths.ts'
import { keyPanelTexts } from '../../../i18n/keys-texts.ts'

interface ViewProps {
  readonly member: string
  readonly prefix: string
  readonly read: number
  readonly onRead: (revision: number) => void
  readonly onPages: () => void
}

/** The timeline view of the Keys panel: keys by revision, with the read line, watches and leases. */
export function KeyHistoryTab({ member, prefix, read, onRead, onPages }: ViewProps) {
  const t = useT(keyPanelTexts)
  const { ref, size } = useElementSize<HTMLDivElement>()
  const [zoom, setZoom] = useState<RevisionZoom>({ per: 1, from: null })
  const [rows, setRows] = useState({ first: 0, count: 12 })
  const [keyColumns, setKeyColumns] = useState(3)
  const key = useApp(({ view }) => (view.selection?.kind === 'key' ? view.selection.key : null))
  const widths = computeKeyTimelineWidths(size.width, keyColumns)
  const response = usePanelQuery({
    about: 'keys',
    member,
    prefix,
    first: rows.first,
    rows: rows.count,
    columns: revisionColumnsThatFit(widths.lanes),
    per: zoom.per,
    from: zoom.from,
    read,
    key,
  })
  const space = response === null || typeof response === 'string' ? null : response.view.keys.space
  return (
    <div className={styles.view} ref={ref}>
      {typeof response === 'string' && <p className={styles.empty}>{response}</p>}
      {response !== null && typeof response !== 'string' && space === null && (
        <div className={styles.empty}>
          <p>{t('down', { member })}</p>
          <button type="button" className={controls.button} onClick={onPages}>
            {t('showPages')}
          </button>
        </div>
      )}
      {space !== null && typeof response !== 'string' && response !== null && size.width > 0 && (
        <>
          <RevisionZoomBar space={space} zoom={zoom} onZoom={setZoom} />
          {space.keys === 0 ? (
            <p className={styles.empty}>
              {prefix === '' ? t('empty') : t('noMatch', { prefix: formatKeyForDisplay(prefix) })}
            </p>
          ) : (
            <KeyTimeline
              space={space}
              member={member}
              widths={widths}
              read={read}
              onRead={onRead}
              onRows={(first, count) =>
                setRows((before) =>
                  before.first === first && before.count === count ? before : { first, count },
                )
              }
              onKeyColumns={setKeyColumns}
              onFrom={(from) => setZoom({ ...zoom, from })}
            />
          )}
          <ReadError space={space} />
          <WatchList space={space} />
          <LeaseList space={space} at={response.at.at} />
        </>
      )}
      {response === null && <p className={styles.empty}>{t('loading')}</p>}
    </div>
  )
}

function ReadError({ space }: { readonly space: KeySpaceView }) {
  const { revision, error } = space.read
  return (
    <p className={styles.error} role="status" data-shown={error !== null || undefined}>
      {error === null ? '' : `get --rev=${revision} → Error: ${error}`}
    </p>
  )
}
