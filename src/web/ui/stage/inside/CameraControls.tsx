import { ZoomIn, ZoomOut } from 'lucide-react'
import { useEffect, useRef } from 'react'

import type { CloseUp, StoragePart } from '../../../../model/frames/storage.ts'
import { useT } from '../../kit/use-t.ts'
import type { CloseUpLayout } from '../../../../renderer/layout/close-up-layout.ts'
import type { Cutaway, CutawayHalf } from '../../../../renderer/layout/cutaway.ts'
import { measureQuadrants, quadrantBox } from '../../../../renderer/inside/quadrants.ts'
import { useSession } from '../../../session/session-context.tsx'
import { boxStyle } from '../controls/StageHitTargets.tsx'
import styles from './CameraControls.module.css'

/** The parts of a member in reading order, each with its close-up. The Raft log's is the Logs view. */
const PARTS: readonly { part: StoragePart; half: CutawayHalf; focus: CloseUp | null }[] = [
  { part: 'log', half: 'log', focus: null },
  { part: 'index', half: 'store', focus: 'revisions' },
  { part: 'wal', half: 'log', focus: 'wal' },
  { part: 'db', half: 'store', focus: 'db' },
]

/** The height in pixels of the Raft log's button. It covers only the heading, so that a click can select an entry. */
const HEADING_HEIGHT = 26

/**
 * Moves the camera. In the overview, each part is a button that zooms into it. In a close-up, a small map shows where you are
 * and leads to the other parts. `half` is the half of a narrow overview that is in view.
 */
export function CameraControls({
  cutaway,
  closeUp,
  half,
}: {
  readonly cutaway: Cutaway
  readonly closeUp: CloseUpLayout | undefined
  readonly half: CutawayHalf
}) {
  const t = useT('stage')
  const session = useSession()
  const group = useRef<HTMLDivElement>(null)
  const isZoomed = closeUp !== undefined
  // Zooming replaces the button that was pressed, so the keyboard's focus moves to the same part's other button.
  const lastFocus = useRef<CloseUp | null>(null)
  useEffect(() => {
    if (lastFocus.current === null || document.activeElement !== document.body) return
    group.current
      ?.querySelector<HTMLElement>(`[data-focus=${lastFocus.current}]`)
      ?.focus({ preventScroll: true })
  }, [isZoomed])
  const open = (focus: CloseUp | null): void => {
    lastFocus.current = focus
    if (focus === null) session.switchView('logs')
    else session.lookInside(cutaway.member, focus)
  }
  const zoomOut = (): void => {
    lastFocus.current = closeUp?.focus ?? null
    session.lookInside(cutaway.member, null)
    session.setView({ half: closeUp?.focus === 'wal' ? 'log' : 'store' })
  }
  if (closeUp !== undefined)
    return (
      <div
        ref={group}
        key="map"
        className={styles.map}
        style={{ top: closeUp.title.y }}
        data-beside-tabs={closeUp.isBesideTabs || undefined}
        role="group"
        aria-label={t('map', { name: cutaway.member })}
      >
        <button
          type="button"
          className={styles.out}
          aria-label={t('overview')}
          title={t('overview')}
          onClick={zoomOut}
        >
          <ZoomOut size={18} aria-hidden />
          <span>{t('overview')}</span>
        </button>
        {PARTS.map(({ part, focus }) => (
          <button
            key={part}
            type="button"
            className={styles.cell}
            data-focus={focus ?? 'logs'}
            aria-pressed={focus === null ? undefined : focus === closeUp.focus}
            onClick={() => open(focus)}
          >
            {t(`map ${part}`)}
          </button>
        ))}
      </div>
    )
  const quadrants = measureQuadrants(cutaway)
  const shift = cutaway.isNarrow && half === 'store' ? cutaway.box.width : 0
  return (
    <div ref={group} role="group" aria-label={t('map', { name: cutaway.member })}>
      {PARTS.filter((one) => !cutaway.isNarrow || one.half === half).map(({ part, focus }) => {
        const box = quadrantBox(part, quadrants)
        const titleY = part === 'log' || part === 'index' ? quadrants.memoryTitleY : quadrants.diskTitleY
        const label = t(`zoom ${part}`)
        return (
          <button
            key={part}
            type="button"
            className={styles.zoom}
            style={boxStyle({
              ...box,
              x: box.x - shift,
              height: focus === null ? HEADING_HEIGHT : box.height,
            })}
            data-focus={focus ?? 'logs'}
            aria-label={label}
            title={label}
            onClick={() => open(focus)}
          >
            <ZoomIn size={17} style={{ top: titleY - box.y - 13 }} aria-hidden />
          </button>
        )
      })}
    </div>
  )
}
