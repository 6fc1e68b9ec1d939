import { useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { WalStripRecord, WalStripView } from '../../../../model/protocol/view/bytes.ts'
import type { DiskFilesView, DataDirFileRole } from '../../../../model/protocol/view/disk.ts'
import type { AppSelection } from '../../../session/store/app-state.ts'
import { WalRecordStrip } from '../../bytes/WalRecordStrip.tsx'
import { nextZoomLevel, WAL_STRIP_ZOOM_LEVELS } from '../../bytes/strip-geometry.ts'
import controls from '../../kit/controls.module.css'
import { GlossaryTerm } from '../../kit/GlossaryTerm.tsx'
import { parseSegmentFirstIndex } from './disk-texts.ts'
import { HexFileName } from './FileTree.tsx'
import styles from './WalStrips.module.css'
import { pathBaseName } from '../../../i18n/captions/caption-data.ts'

interface WalStripsProps {
  readonly disk: DiskFilesView
  readonly member: string
  readonly scale: number
  /** Sets the zoom level in pixels per byte. Pass null to fit the width. */
  readonly onScale: (scale: number | null) => void
  readonly selection: AppSelection | null
  readonly onSelect: (path: string, item: WalStripRecord) => void
  readonly onLoadFrom: (path: string, from: number | null) => void
}

/**
 * Draws a member's WAL segments as strips at a common scale, oldest first, with the CRC chain linking each to the next.
 */
export function WalStrips({ disk, member, scale, onScale, selection, onSelect, onLoadFrom }: WalStripsProps) {
  const t = useT('disk')
  const b = useT('walRecords')
  const session = useSession()
  const hover = useApp(({ view }) => view.hover)
  const [revealed, setRevealed] = useState<{ path: string; offset: number } | null>(null)
  const { strips, files, card } = disk
  if (strips.length === 0) return null
  const chosen = card?.kind === 'record' ? card.record : null
  const linked = hover?.kind === 'entry' ? hover : null
  return (
    <div className={styles.strips} role="group" aria-label={t('wal')}>
      <div className={styles.zoom}>
        <span>
          <GlossaryTerm about="write-ahead-log">{t('wal')}</GlossaryTerm>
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
      {strips.map((strip, i) => (
        <div key={strip.path} className={styles.strip}>
          {i > 0 && <div className={styles.lead} aria-hidden />}
          <StripHead
            strip={strip}
            why={files.find(({ path }) => path === strip.path)?.why ?? null}
            explained={i === 0}
          />
          <WalRecordStrip
            strip={strip}
            scale={scale}
            selectedOffset={chosen?.path === strip.path ? chosen.item.offset : null}
            linked={linked}
            revealOffset={revealed?.path === strip.path ? revealed.offset : null}
            isPreallocated={i === strips.length - 1 && disk.running}
            onSelect={(item) => onSelect(strip.path, item)}
            onExpandGroup={(offset) => {
              setRevealed({ path: strip.path, offset })
              onScale(nextZoomLevel(scale, 1))
            }}
            onHover={(item) => {
              const entry = item?.entry ?? null
              if (entry?.index === linked?.index && entry?.term === linked?.term) return
              session.hover(
                entry === null ? null : { kind: 'entry', member, index: entry.index, term: entry.term },
              )
            }}
            onLoadFrom={(from) => onLoadFrom(strip.path, from)}
          />
        </div>
      ))}
      {selection?.kind !== 'file' && selection?.kind !== 'entry' && (
        <p className={styles.pick}>{t('pick')}</p>
      )}
    </div>
  )
}

function StripHead({
  strip,
  why,
  explained,
}: {
  readonly strip: WalStripView
  readonly why: DataDirFileRole | null
  readonly explained: boolean
}) {
  const t = useT('disk')
  const { broken, seq } = strip
  const first = parseSegmentFirstIndex(pathBaseName(strip.path))
  const willBePurged = why?.kind === 'released' && why.willBePurged
  return (
    <p className={styles.head} data-going={willBePurged || undefined}>
      <code>
        <HexFileName name={pathBaseName(strip.path)} />
      </code>{' '}
      <span>
        {explained ? (
          <GlossaryTerm about="segment">{t('segment', { seq })}</GlossaryTerm>
        ) : (
          t('segment', { seq })
        )}
      </span>
      {first !== null && <span> · {t('fromEntry', { index: first })}</span>}
      {why?.kind === 'released' && <span> · {t('released')}</span>}
      {broken !== null && <strong> {t('brokenAt', broken)}</strong>}
    </p>
  )
}
