import { useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { WalStripView } from '../../../../model/protocol/view/bytes.ts'
import type { DiskFilesView } from '../../../../model/protocol/view/disk.ts'
import { WalRecordStrip } from '../../bytes/WalRecordStrip.tsx'
import { nextZoomLevel, WAL_STRIP_ZOOM_LEVELS } from '../../bytes/strip-geometry.ts'
import controls from '../../kit/controls.module.css'
import styles from './DiskPanel.module.css'
import { diskTexts } from '../../../i18n/disk-texts.ts'
import { walRecordTexts } from '../../../i18n/wal-records-texts.ts'

interface SegmentRecordsProps {
  readonly disk: DiskFilesView
  readonly strip: WalStripView
  readonly member: string
  readonly scale: number
  /** Sets the zoom level in pixels per byte. Pass null to fit the width. */
  readonly onScale: (scale: number | null) => void
  /** Selects the record at a file offset. */
  readonly onSelect: (offset: number) => void
  /** Loads the records from a file offset on. With null, the strip follows the end of its file. */
  readonly onLoadFrom: (from: number | null) => void
}

/** Draws the records of one WAL segment as a zoomable strip. */
export function SegmentRecords({
  disk,
  strip,
  member,
  scale,
  onScale,
  onSelect,
  onLoadFrom,
}: SegmentRecordsProps) {
  const t = useT(diskTexts)
  const b = useT(walRecordTexts)
  const session = useSession()
  const linked = useApp(({ view }) => (view.hover?.kind === 'entry' ? view.hover : null))
  const [revealed, setRevealed] = useState<number | null>(null)
  const selected = disk.card?.kind === 'record' ? disk.card.record.item.offset : null
  return (
    <>
      <WalRecordStrip
        strip={strip}
        scale={scale}
        selectedOffset={selected}
        linked={linked}
        revealOffset={revealed}
        isPreallocated={disk.files.some(({ path, why }) => path === strip.path && why.kind === 'tail')}
        onSelect={({ offset }) => onSelect(offset)}
        onExpandGroup={(offset) => {
          setRevealed(offset)
          onScale(nextZoomLevel(scale, 1))
        }}
        onHover={(item) => {
          const entry = item?.entry ?? null
          if (entry?.index === linked?.index && entry?.term === linked?.term) return
          session.hover(
            entry === null ? null : { kind: 'entry', member, index: entry.index, term: entry.term },
          )
        }}
        onLoadFrom={onLoadFrom}
      />
      <div className={styles.zoom}>
        <span>
          {strip.broken === null ? selected === null && t('pick') : <b>{t('brokenAt', strip.broken)}</b>}
        </span>
        <button
          type="button"
          className={controls.quiet}
          aria-label={b('zoomOut')}
          disabled={scale <= WAL_STRIP_ZOOM_LEVELS[0]}
          onClick={() => onScale(nextZoomLevel(scale, -1))}
        >
          −
        </button>
        <button
          type="button"
          className={controls.quiet}
          aria-label={b('zoomIn')}
          disabled={scale >= (WAL_STRIP_ZOOM_LEVELS.at(-1) ?? scale)}
          onClick={() => onScale(nextZoomLevel(scale, 1))}
        >
          +
        </button>
        <button type="button" className={controls.quiet} onClick={() => onScale(null)}>
          {b('fit')}
        </button>
      </div>
    </>
  )
}
