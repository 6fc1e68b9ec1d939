import { Download, HeartPulse, SquareDashed, ZoomIn, ZoomOut, type LucideIcon } from 'lucide-react'
import { use, useRef, useState, useEffect, useMemo } from 'react'

import type { World } from '../../../model/frames/world.ts'
import { useApp, useCoarseWorld, useSession, useCapabilities } from '../../session/session-context.tsx'
import { MessageCard } from '../selection-card/MessageCard.tsx'
import controls from '../kit/controls.module.css'
import { HANDHELD_MEDIA_QUERY, CONTAINER_WIDTHS } from '../kit/breakpoints.ts'
import { useMediaQuery } from '../kit/use-media.ts'
import { useEmphasis } from '../shared/use-emphasis.ts'
import { useStoryStretch } from '../shared/use-side-view.ts'
import { useElementSize } from '../kit/use-size.ts'
import { StageControls } from '../stage/controls/StageControls.tsx'
import { ColumnContext } from '../shared/column-context.ts'
import { StageFooter } from '../stage/controls/StageFooter.tsx'
import { useStageControls } from '../stage/controls/use-stage-controls.ts'
import { useStageShortcuts } from '../stage/controls/use-stage-shortcuts.ts'
import { SequenceDiagram, type SequenceDiagramHandle } from './SequenceDiagram.tsx'
import styles from './SequenceView.module.css'
import { ZOOM_STEP } from './use-sequence-gestures.ts'
import { useCommands } from '../shared/commands.tsx'
import { instantOf } from '../../../model/playhead-time.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { MAX_SEQUENCE_FLIGHTS, type SequenceData, type TimeStretch } from '../../../model/panels/sequence.ts'
import {
  buildSequenceModel,
  mergeSequenceData,
  type SequenceModel,
} from '../../../renderer/sequence/sequence-model.ts'
import { useTexts } from '../kit/use-t.ts'
import { FloatingMemberCard } from '../selection-card/MemberCard.tsx'

/** From this width in pixels, a message's card is beside the diagram, and takes `CARD_WIDTH` of it. */
const MIN_WIDE_WIDTH = CONTAINER_WIDTHS.xl
const CARD_WIDTH = 332

/** The sequence view: the run as a space-time diagram, with its tools and the selected message's card. */
export function SequenceView() {
  const t = useTexts('sequence')
  const session = useSession()
  const world = useCoarseWorld()
  const { ref, size } = useElementSize<HTMLDivElement>()
  const diagram = useRef<SequenceDiagramHandle>(null)
  const featuresHeartbeats = useEmphasis().parts.includes('timer-resets')
  const [selection, hasStretch] = useApp(({ view }) => [view.selection, view.stretch !== null])
  const { canAct, hasViewTools, ownsWindow } = useCapabilities()
  const [isUnfolded, setUnfolded] = useState(false)
  const [isSelecting, setSelecting] = useState(false)
  const saveCommands = useCommands('save-picture')
  const fit = useStoryStretch()
  const hasTools = hasViewTools && fit === null
  const model = useSequenceModel(isUnfolded || featuresHeartbeats, fit)
  const { hasTabs } = useStageControls()
  const hasColumn = use(ColumnContext)
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY) && ownsWindow
  const isWide = size.width >= MIN_WIDE_WIDTH
  const hasLabels = size.width - (hasTabs ? 440 : 0) >= 760
  const select = (): void => {
    if (isSelecting || hasStretch) session.setView({ stretch: null })
    setSelecting(!isSelecting && !hasStretch)
  }
  return (
    <div
      ref={ref}
      className={styles.view}
      data-wide={isWide || undefined}
      data-tabs={hasTabs || undefined}
      data-testid="sequence"
    >
      {world !== null && <StageShortcuts world={world} />}
      <StageControls />
      {hasTools && (
        <div className={styles.tools}>
          <Tool
            label={t.heartbeats}
            icon={HeartPulse}
            isLabeled={hasLabels || !isWide}
            isPressed={isUnfolded || featuresHeartbeats}
            onClick={() => setUnfolded(!isUnfolded)}
          />
          <Tool label={t.zoomOut} icon={ZoomOut} onClick={() => diagram.current?.zoom(1 / ZOOM_STEP)} />
          <Tool label={t.zoomIn} icon={ZoomIn} onClick={() => diagram.current?.zoom(ZOOM_STEP)} />
          <Tool
            label={t.select}
            icon={SquareDashed}
            isLabeled={hasLabels}
            isPressed={isSelecting || hasStretch}
            onClick={select}
          />
          {isWide &&
            ownsWindow &&
            saveCommands.map(({ label, run }) => (
              <Tool key={label} label={label} icon={Download} isLabeled={hasLabels} onClick={run} />
            ))}
        </div>
      )}
      <div className={styles.body}>
        <div className={styles.plot}>
          {model !== null && size.width > 0 && (
            <SequenceDiagram
              ref={diagram}
              model={model}
              fit={fit}
              fullWidth={size.width}
              cardWidth={isWide ? CARD_WIDTH : 0}
              isSelecting={isSelecting}
              hasHeartbeats={isUnfolded || featuresHeartbeats}
            />
          )}
          {isSelecting && !hasStretch && <p className={styles.hint}>{t.selectHint}</p>}
        </div>
        {selection?.kind === 'message' && (
          <div className={styles.card} style={isWide ? { width: CARD_WIDTH } : undefined}>
            <MessageCard id={selection.id} />
          </div>
        )}
      </div>
      {selection?.kind === 'member' && canAct && !hasColumn && (
        <FloatingMemberCard key={selection.member} name={selection.member} />
      )}
      {!isHandheld && <StageFooter hasCardPlace={hasColumn} />}
    </div>
  )
}

interface ToolProps {
  readonly label: string
  readonly icon: LucideIcon
  /** Whether the label is visible beside the icon. */
  readonly isLabeled?: boolean
  readonly isPressed?: boolean
  readonly onClick: () => void
}

function Tool({ label, icon: Icon, isLabeled = false, isPressed, onClick }: ToolProps) {
  return (
    <button
      type="button"
      className={controls.button}
      title={label}
      aria-label={label}
      aria-pressed={isPressed}
      onClick={onClick}
    >
      <Icon size={16} aria-hidden />
      {isLabeled && label}
    </button>
  )
}

function StageShortcuts({ world }: { readonly world: World }) {
  const selection = useApp(({ view }) => view.selection)
  useStageShortcuts(world, selection, true)
  return null
}

/** How far beyond the playhead messages are loaded, in simulated microseconds. More are loaded when half is left. */
const LOOK_AHEAD = 1_000_000

/**
 * Loads the run's messages up to a little beyond the playhead, and keeps up with it. With `fit`, it loads that stretch
 * at once, and nothing earlier. Null until the first response.
 */
function useSequenceModel(hasHeartbeats: boolean, fit: TimeStretch | null): SequenceModel | null {
  const [from, to] = [fit?.from ?? 0, fit?.to ?? 0]
  const t = useTexts('sequence')
  const session = useSession()
  const [data, setData] = useState<SequenceData | null>(null)
  useEffect(() => {
    let loaded: { readonly data: SequenceData; readonly epoch: number } | null = null
    let [isPending, isMounted] = [false, true]
    const load = async (): Promise<void> => {
      const { run } = session.store.getState()
      const at = session.playhead()
      const old = loaded?.epoch === run.epoch ? loaded.data : null
      if (isPending || !isMounted || (old !== null && old.to >= Math.min(run.maxMicros, at + LOOK_AHEAD / 2)))
        return
      isPending = true
      const until = posAtEndOfInstant(Math.min(Math.max(to, instantOf(at) + LOOK_AHEAD), run.maxMicros))
      const since = old === null ? from : old.to + 1
      const response = await session.queryPanel({ about: 'sequence', since, hasHeartbeats }, until)
      isPending = false
      if (!response.ok || !isMounted) return
      const { sequence } = response.value.view
      loaded = {
        epoch: run.epoch,
        data: old === null ? sequence : mergeSequenceData(old, sequence, MAX_SEQUENCE_FLIGHTS),
      }
      setData(loaded.data)
      if (session.store.getState().run !== run) void load()
    }
    void load()
    const unsubscribe = session.store.subscribe(() => void load())
    return () => {
      isMounted = false
      unsubscribe()
    }
  }, [session, hasHeartbeats, from, to])
  const [markers, config] = useApp(({ run }) => [run.markers, run.recording?.config] as const)
  return useMemo(
    () => (data === null || config === undefined ? null : buildSequenceModel(data, markers, config, t)),
    [data, markers, config, t],
  )
}
