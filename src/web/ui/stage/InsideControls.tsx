import { useRef, type KeyboardEvent, type PointerEvent } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { boxAround, boxCenter, clamp } from '../../renderer/geometry.ts'
import type { RevisionLine } from '../../renderer/input.ts'
import type { CloseUpLayout } from '../../renderer/close-up/layout.ts'
import type { Cutaway, CutawayHalf } from '../../renderer/inside/cutaway.ts'
import { layoutPieces } from '../../renderer/inside/pieces.ts'
import { measureQuadrants } from '../../renderer/inside/quadrants.ts'
import { listRecentSubjects, panOf } from '../../renderer/inside/subject.ts'
import type { DrawnItem } from '../../renderer/mark.ts'
import { useActionsLocked, useApp, useSession } from '../../session/session-context.tsx'
import { toLocalPoint } from '../kit/local-point.ts'
import { Toolbar, ToolbarButton } from '../kit/Toolbar.tsx'
import { usePlaybackHold } from '../kit/use-playback-hold.ts'
import { selectionOf, selectStorage, sendRevisionLine } from './inside-selection.ts'
import { CameraControls } from './close-up/CameraControls.tsx'
import { useStageControls } from './use-stage-controls.ts'
import styles from './InsideControls.module.css'
import { boxStyle } from './StageHitTargets.tsx'
import { useBorrowedFocus } from '../kit/use-borrowed-focus.ts'

/** The controls on an opened member. `items` are those of the still picture, or null during playback. */
export function InsideControls({
  cutaway,
  closeUp,
  items,
}: {
  readonly cutaway: Cutaway
  readonly closeUp: CloseUpLayout | undefined
  readonly items: readonly DrawnItem[] | null
}) {
  const line = useApp(({ view }) => view.line)
  const half = useShownHalf(cutaway)
  const { hasTabs } = useStageControls()
  const isLocked = useActionsLocked()
  return (
    <>
      {hasTabs && <CameraControls cutaway={cutaway} closeUp={closeUp} half={half} />}
      {items !== null && line === null && (
        <div role="group">
          <PartButtons member={cutaway.member} items={items} />
        </div>
      )}
      {cutaway.isNarrow && closeUp === undefined && <HalfSwitch top={cutaway.box.y} shown={half} />}
      {line !== null && !isLocked && <LineSlider key={line.kind} cutaway={cutaway} line={line} />}
    </>
  )
}

/** The least width and height of a part's button, in pixels (WCAG 2.5.8). */
const MIN_PART_SIZE = 24
const PART_KINDS = ['entry', 'wal-segment', 'key', 'db-row'] as const

/** One tab stop that lets the keyboard and a screen reader go through the entries, segments, keys and rows. */
function PartButtons({ member, items }: { readonly member: string; readonly items: readonly DrawnItem[] }) {
  const t = useT()
  const session = useSession()
  const selected = useApp(({ view }) => JSON.stringify(view.selection))
  return (
    <Toolbar aria-label={t('stage.insideOf', { name: member })}>
      {PART_KINDS.flatMap((kind) =>
        items
          .filter((item) => item.kind === kind && item.member === member)
          .map((item) => (
            <ToolbarButton
              key={item.id}
              className={styles.part}
              style={boxStyle(
                boxAround(
                  boxCenter(item.box),
                  Math.max(MIN_PART_SIZE, item.box.width),
                  Math.max(MIN_PART_SIZE, item.box.height),
                ),
              )}
              aria-label={t(`stage.part ${kind}`, { text: item.text ?? '' })}
              aria-pressed={
                selectionOf(item) === null ? undefined : JSON.stringify(selectionOf(item)) === selected
              }
              onClick={() => session.select(selectionOf(item))}
            />
          )),
      )}
    </Toolbar>
  )
}

/** Returns the half of a narrow overview that is in view, or that it is panning to. */
function useShownHalf({ pan, panWeight }: Cutaway): CutawayHalf {
  return useApp(({ run, moment }) => {
    const subjects = listRecentSubjects(run.segments, moment?.pos.at ?? 0)
    const now = panWeight > 0 ? pan : panOf({ subjects, age: () => Infinity })
    return now === 0 ? 'log' : 'store'
  })
}

/** Chooses the half of a narrow overview, until the user's next action. */
function HalfSwitch({ top, shown }: { readonly top: number; readonly shown: CutawayHalf }) {
  const t = useT()
  const session = useSession()
  return (
    <div className={styles.halves} style={{ top }} role="group" aria-label={t('stage.halves')}>
      {(['log', 'store'] as const).map((half) => (
        <button
          key={half}
          type="button"
          aria-pressed={half === shown}
          onClick={() => session.setView({ half })}
        >
          {t(`stage.${half}Half`)}
        </button>
      ))}
    </div>
  )
}

const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -10,
  PageUp: 10,
  Home: -Infinity,
  End: Infinity,
}

/**
 * Moves the read line or the compaction line, while playback waits. The whole key index is its track. Releasing the read
 * line sends the request. A compaction cannot be reversed in etcd, so it takes the button or Enter.
 */
function LineSlider({ cutaway, line }: { readonly cutaway: Cutaway; readonly line: RevisionLine }) {
  const t = useT()
  const session = useSession()
  const storage = useApp(selectStorage)
  const slider = useRef<HTMLDivElement>(null)
  usePlaybackHold(true)
  useBorrowedFocus(slider)
  const quadrants = measureQuadrants(cutaway)
  const { lanes, dividerY, box, isNarrow, storeX, width } = quadrants
  const shift = isNarrow ? box.width : 0
  const min = Math.max(1, (storage?.db?.compacted ?? 0) + Number(line.kind === 'compact'))
  const max = Math.max(min, storage?.memory?.revision ?? 0)
  const close = (): void => session.setView({ line: null })
  const send = (sent: RevisionLine): void => sendRevisionLine(session, sent)
  const lineAt = (event: PointerEvent<HTMLDivElement>): RevisionLine => {
    const point = toLocalPoint(event, event.currentTarget)
    const [x, y] = [point.x + storeX, point.y + lanes.y]
    const pieces =
      storage === null
        ? []
        : [...layoutPieces(quadrants)(storage).values()].filter(({ pose }) => pose.opacity > 0)
    const rows = pieces.flatMap((piece) => (piece.kind === 'row' ? piece : []))
    const revision =
      rows.findLast(({ pose }) => boxCenter(pose).x <= x)?.row.main ?? (rows[0]?.row.main ?? min) - 1
    const lane = pieces.find(({ kind, pose }) => kind === 'lane' && Math.abs(pose.y - y) < 12)
    return {
      ...line,
      revision: clamp(revision, min, max),
      ...(line.kind === 'read' && lane?.kind === 'lane' && { key: lane.key }),
    }
  }
  const handleKeyDown = (event: KeyboardEvent): void => {
    const step = KEY_STEPS[event.key]
    if (step !== undefined)
      session.setView({ line: { ...line, revision: clamp(line.revision + step, min, max) } })
    else if (event.key === 'Enter') send(line)
    else if (event.key === 'Escape') close()
    else return
    event.preventDefault()
  }
  const confirm = t(`stage.confirm ${line.kind}`, { key: '', ...line })
  return (
    <div
      ref={slider}
      className={styles.slider}
      style={boxStyle({ x: storeX - shift, y: lanes.y, width, height: dividerY - lanes.y })}
      role="slider"
      tabIndex={0}
      aria-label={t(`stage.line ${line.kind}`)}
      aria-valuemin={min}
      aria-valuemax={max}
      aria-valuenow={line.revision}
      aria-valuetext={confirm}
      onKeyDown={handleKeyDown}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId)
        session.setView({ line: lineAt(event) })
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) session.setView({ line: lineAt(event) })
      }}
      onPointerUp={(event) => (line.kind === 'read' ? send(lineAt(event)) : undefined)}
    />
  )
}
