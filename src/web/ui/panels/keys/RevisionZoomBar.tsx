import { Minus, Plus } from 'lucide-react'

import { useT } from '../../../i18n/use-t.ts'
import type { KeySpaceView } from '../../../../model/protocol/view/keys.ts'
import controls from '../../kit/controls.module.css'
import styles from './KeysPanel.module.css'
import { nextRevisionZoomLevel } from './revision-axis.ts'
import { keyPanelTexts } from '../../../i18n/keys-texts.ts'

/**
 * Zoom state of the key timeline. `per` is revisions per column (0 fits all). `from` is the first visible revision
 * (null follows the latest).
 */
export interface RevisionZoom {
  readonly per: number
  readonly from: number | null
}

/** Zoom and pan controls for the key timeline. Renders nothing while all revisions fit at one per column. */
export function RevisionZoomBar({
  space,
  zoom,
  onZoom,
}: {
  readonly space: KeySpaceView
  readonly zoom: RevisionZoom
  readonly onZoom: (zoom: RevisionZoom) => void
}) {
  const t = useT(keyPanelTexts)
  const { revision, columns } = space
  const { from, per, count } = columns
  const shown = per * count
  if (per === 1 && revision - 1 <= count) return null
  const latest = Math.max(2, revision - shown + 1)
  const all = shown >= revision - 1
  const zoomAroundCenter = (next: number): void => {
    const middle = from + shown / 2
    const begin = Math.round(middle - (next * count) / 2)
    const follows = zoom.from === null || begin + next * count > revision
    onZoom({ per: next, from: follows ? null : Math.max(2, begin) })
  }
  return (
    <div className={styles.zoom}>
      <button
        type="button"
        className={controls.quiet}
        aria-label={t('zoomOut')}
        disabled={all}
        onClick={() => zoomAroundCenter(nextRevisionZoomLevel(per, 1))}
      >
        <Minus size={16} aria-hidden />
      </button>
      <button
        type="button"
        className={controls.quiet}
        aria-label={t('zoomIn')}
        disabled={per === 1}
        onClick={() => zoomAroundCenter(nextRevisionZoomLevel(per, -1))}
      >
        <Plus size={16} aria-hidden />
      </button>
      <button
        type="button"
        className={controls.quiet}
        disabled={zoom.per === 0}
        onClick={() => onZoom({ per: 0, from: null })}
      >
        {t('zoomAll')}
      </button>
      {per > 1 && <span>{t('perColumn', { n: per })}</span>}
      {!all && (
        <input
          type="range"
          aria-label={t('pan')}
          min={2}
          max={latest}
          step={per}
          value={Math.min(latest, from)}
          onChange={(event) => {
            const begin = Number(event.currentTarget.value)
            onZoom({ per, from: begin + per > latest ? null : begin })
          }}
        />
      )}
    </div>
  )
}
