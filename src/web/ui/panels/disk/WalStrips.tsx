import { useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { RecordItem, StripView } from '../../../../model/protocol/view/bytes.ts'
import type { DiskFilesView, FileReason } from '../../../../model/protocol/view/disk.ts'
import type { Selection } from '../../../session/store/app-state.ts'
import { bytesTexts } from '../../bytes/bytes-texts.ts'
import { fileName, RecordStrip } from '../../bytes/RecordStrip.tsx'
import { scaleBeside, SCALES } from '../../bytes/strip-shape.ts'
import controls from '../../kit/controls.module.css'
import { Term } from '../../kit/Term.tsx'
import { firstEntryOf, diskTexts } from './disk-texts.ts'
import { DimmedZeros } from './FileTree.tsx'
import styles from './WalStrips.module.css'

interface WalStripsProps {
  readonly disk: DiskFilesView
  readonly member: string
  readonly scale: number
  /** null: as it fits. */
  readonly onScale: (scale: number | null) => void
  readonly selection: Selection | null
  readonly onChoose: (path: string, item: RecordItem) => void
  readonly onWindow: (path: string, from: number | null) => void
}

/** The segments as strips at one scale, oldest first, the CRC chain running from each into the next. */
export function WalStrips({ disk, member, scale, onScale, selection, onChoose, onWindow }: WalStripsProps) {
  const t = useT(diskTexts)
  const b = useT(bytesTexts)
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
          <Term about="write-ahead-log">{t('wal')}</Term>
        </span>
        <button
          type="button"
          className={controls.quiet}
          aria-label={b('zoomOut')}
          disabled={scale <= SCALES[0]}
          onClick={() => onScale(scaleBeside(scale, -1))}
        >
          −
        </button>
        <button
          type="button"
          className={controls.quiet}
          aria-label={b('zoomIn')}
          disabled={scale >= (SCALES.at(-1) ?? scale)}
          onClick={() => onScale(scaleBeside(scale, 1))}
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
          <RecordStrip
            strip={strip}
            scale={scale}
            chosen={chosen?.path === strip.path ? chosen.item.offset : null}
            linked={linked}
            reveal={revealed?.path === strip.path ? revealed.offset : null}
            growing={i === strips.length - 1 && disk.running}
            onChoose={(item) => onChoose(strip.path, item)}
            onUnfold={(offset) => {
              setRevealed({ path: strip.path, offset })
              onScale(scaleBeside(scale, 1))
            }}
            onHover={(item) => {
              const entry = item?.entry ?? null
              if (entry?.index === linked?.index && entry?.term === linked?.term) return
              session.hover(
                entry === null ? null : { kind: 'entry', member, index: entry.index, term: entry.term },
              )
            }}
            onWindow={(from) => onWindow(strip.path, from)}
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
  readonly strip: StripView
  readonly why: FileReason | null
  readonly explained: boolean
}) {
  const t = useT(diskTexts)
  const { broken, seq } = strip
  const first = firstEntryOf(fileName(strip.path))
  const going = why?.kind === 'released' && why.goes
  return (
    <p className={styles.head} data-going={going || undefined}>
      <code>
        <DimmedZeros name={fileName(strip.path)} />
      </code>{' '}
      <span>{explained ? <Term about="segment">{t('segment', { seq })}</Term> : t('segment', { seq })}</span>
      {first !== null && <span> · {t('fromEntry', { index: first })}</span>}
      {why?.kind === 'released' && <span> · {t('released')}</span>}
      {broken !== null && <strong> {t('brokenAt', broken)}</strong>}
    </p>
  )
}
