import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'

import { useT } from '../../i18n/use-t.ts'
import type { ArmedStageTool } from '../../session/machines/mode-events.ts'
import { selectArmedTool, selectPlaybackMode } from '../../session/machines/modes.ts'
import {
  useApp,
  useUiModeSelector,
  useSession,
  useWorldWithoutTimers,
  useStorySelector,
} from '../../session/session-context.tsx'
import { getStoryMode } from '../../session/machines/story-state.ts'
import { isFullDetail } from '../../../model/protocol/view/layers.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import { getDisabledSafetyRules } from '../../../model/recording/disabled-rules.ts'
import type { EntryLookup } from '../../scene/entry-lookup.ts'
import type { StageSize } from '../../scene/layout-constraints.ts'
import type { SelectableStageItem } from '../../scene/selection.ts'
import {
  buildSceneFromPlan,
  toFlightDrawParams,
  planStageLayout,
  type StaticSceneParams,
} from '../../scene/stage-scene.ts'
import { simplifyCommitsForLesson } from '../../scene/write-ring.ts'
import type { AppSelection } from '../../session/store/app-state.ts'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'
import { toLocalPoint } from '../kit/local-point.ts'
import { useCaptionHighlights } from '../kit/use-highlights.ts'
import { HANDHELD_MEDIA_QUERY, useMediaQuery } from '../kit/use-media.ts'
import { useElementSize } from '../kit/use-size.ts'
import { FaultToolPrompt } from './FaultToolPrompt.tsx'
import { hitTestStage } from './hit-test.ts'
import { LazySelectionToolbar } from './lazy-controls.ts'
import { CrashToggleButtons } from './CrashToggleButtons.tsx'
import { AnimationCanvas } from './AnimationCanvas.tsx'
import { shouldDockToolbar } from './stage-breakpoints.ts'
import { getStageTexts } from './scene-texts.ts'
import { isWriteBurst } from './write-burst.ts'
import { registerStageCapture } from './scene-capture.ts'
import styles from './Stage.module.css'
import { StageFooter, selectionToStageItem } from './StageFooter.tsx'
import { InFlightMessageButtons, StageHitTargets } from './StageHitTargets.tsx'
import { StageControls } from './StageControls.tsx'
import { StaticStageLayers } from './StaticStageLayers.tsx'
import { useLayoutTransition } from './use-layout-transition.ts'
import { useReservedBoxes } from './use-stage-controls.ts'
import { useStageShortcuts } from './use-stage-shortcuts.ts'

/**
 * Draws the cluster, filling its container. `isHalf` marks one side of a comparison: no corner is reserved, so that
 * both sides get the same layout.
 */
export function Stage({ isHalf = false }: { readonly isHalf?: boolean }) {
  const isPresenting = useApp(({ view }) => view.present)
  const { ref, size: measured } = useElementSize<HTMLDivElement>()
  const size = useMemo(
    () => (isPresenting ? { ...measured, isPresenting } : measured),
    [measured, isPresenting],
  )
  const embed = useApp(({ view }) => view.embed !== null)
  const world = useShownWorld()
  const selected = useApp(({ view }) => view.selection)
  // Once docked, a selection's toolbar stays docked. Docking resizes the stage, which must not flip it back.
  const [docked, dock] = useState<AppSelection | null>(null)
  const low = size.width > 0 && world !== null && shouldDockToolbar(size.width, world.members.length)
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY) && !embed
  const shouldDock = isHandheld || low || (docked !== null && docked === selected)
  return (
    <div className={styles.frame}>
      <div ref={ref} className={styles.stage} data-testid="stage">
        {world !== null && size.width > 80 && size.height > 40 && (
          <StageScene
            world={world}
            size={size}
            isHalf={isHalf}
            docked={shouldDock}
            onCrowded={() => dock(selected)}
          />
        )}
      </div>
      {!isHandheld && <StageFooter docked={shouldDock} />}
    </div>
  )
}

/** Returns the world to draw. During a story, clients that have sent no requests are hidden. */
function useShownWorld(): World | null {
  const still = useWorldWithoutTimers()
  const shown = useApp(({ view }) => view.detail)
  const world = useMemo(
    () => (still === null ? null : simplifyCommitsForLesson(still, shown)),
    [still, shown],
  )
  const isInStory = useStorySelector(({ context }) => getStoryMode(context) === 'story')
  return useMemo(
    () =>
      world === null || !isInStory
        ? world
        : { ...world, clients: world.clients.filter(({ requests }) => requests.length > 0) },
    [world, isInStory],
  )
}

function StageScene({
  world,
  size,
  isHalf,
  docked,
  onCrowded,
}: {
  readonly world: World
  readonly size: StageSize
  readonly isHalf: boolean
  /** Whether the selection toolbar is docked under the stage. */
  readonly docked: boolean
  readonly onCrowded: () => void
}) {
  const t = useT()
  const session = useSession()
  const [detail, entries] = useApp(({ view, run }) => [view.detail, run.entries])
  const entryAt = useMemo<EntryLookup>(
    () => (index, term, member) => entries.get(entryIndexTermKey(index, term), member),
    [entries],
  )
  const [selected, hovered, motion, embed] = useApp(({ view }) => [
    view.selection,
    view.hover,
    view.motion,
    view.embed,
  ])
  const isInTour = useApp(({ view }) => view.tour !== null)
  const armed = useUiModeSelector(selectArmedTool)
  const mode = useUiModeSelector(selectPlaybackMode)
  const locked = embed?.lock === 'act' || embed?.lock === 'all'
  const hasFullDetail = isFullDetail(detail)
  const config = useApp(({ run }) => run.recording?.config ?? null)
  const texts = useMemo(
    () => getStageTexts(t, config === null || isHalf ? [] : getDisabledSafetyRules(config), detail),
    [t, config, isHalf, detail],
  )
  const reserved = useReservedBoxes(size, isHalf)
  const planned = useMemo(() => plannedGroups(armed, world), [armed, world])
  const selection = useMemo(() => selectionToStageItem(selected), [selected])
  const hover = useMemo(() => selectionToStageItem(hovered) ?? memberOf(selected), [hovered, selected])
  const highlights = useCaptionHighlights()
  const isBurst = useApp(({ moment }) =>
    moment === null ? false : isWriteBurst(moment.events, moment.pos.at, session),
  )
  const input = useMemo<StaticSceneParams>(
    () => ({
      world,
      size,
      reserved,
      plannedGroups: planned,
      selection,
      hover,
      highlights,
      isHighRate: isBurst,
      texts,
      detail,
      entryAt,
    }),
    [world, size, reserved, planned, selection, hover, highlights, isBurst, texts, detail, entryAt],
  )
  const plan = useLayoutTransition(
    useMemo(() => planStageLayout(input), [input]),
    motion === 'reduced',
  )
  useStageShortcuts(world, armed, selected, locked, hasFullDetail)
  const section = useRef<HTMLElement>(null)
  const drawnNow = useEffectEvent(() => {
    const element = section.current
    if (element === null) return null
    const { moment, run } = session.store.getState()
    const moving = {
      // Use the live world, so that the timers are current.
      world: moment?.world ?? world,
      flights: [...run.flights.values()],
      at: session.playhead(),
      electionMicros: (run.recording?.config.electionMs ?? 1000) * 1000,
      viewMs: (time: number) => session.viewMs(time),
    }
    return { marks: buildSceneFromPlan({ ...input, ...moving }, plan), size, element }
  })
  useEffect(() => registerStageCapture(() => drawnNow()), [])

  const handleClick = (event: React.MouseEvent<HTMLElement>): void => {
    if (event.target !== event.currentTarget || !hasFullDetail) return
    const point = toLocalPoint(event, event.currentTarget)
    const all = [...session.store.getState().run.flights.values()]
    const moving = {
      world,
      flights: all,
      at: session.playhead(),
      electionMicros: 0,
      viewMs: (time: number) => session.viewMs(time),
      selection: null,
      hover: null,
      highlights: null,
      texts,
    }
    session.select(hitTestStage(point, plan, all, toFlightDrawParams(moving, plan)))
  }
  const targets = { world, plan, selection: selected, armed }
  return (
    <section
      ref={section}
      className={`${styles.layer} ${styles.ground} ${isInTour ? styles.grows : ''}`}
      aria-label={t('stage.picture')}
      onClick={handleClick}
    >
      <StaticStageLayers input={input} plan={plan}>
        <AnimationCanvas plan={plan} selection={selection} hover={hover} light={highlights} texts={texts} />
      </StaticStageLayers>
      {hasFullDetail || armed !== null ? (
        <StageHitTargets {...targets} />
      ) : (
        !locked && <CrashToggleButtons world={world} layout={plan.layout} />
      )}
      {hasFullDetail && mode === 'paused' && <InFlightMessageButtons {...targets} input={input} />}
      <StageControls />
      {armed !== null && !docked && embed !== null && (
        <FaultToolPrompt world={world} armed={armed} placement="armed" />
      )}
      {selection !== null && armed === null && !locked && !docked && (
        <LazySelectionToolbar
          world={world}
          plan={plan}
          target={selection}
          texts={texts}
          onCrowded={onCrowded}
        />
      )}
    </section>
  )
}

/** Maps an entry or file selected in a panel to its member, so that the stage can highlight it. */
function memberOf(selection: AppSelection | null): SelectableStageItem | null {
  return selection?.kind === 'entry' || selection?.kind === 'file'
    ? { kind: 'member', member: selection.member }
    : null
}

/** Returns the groups that the partition tool would create, or null if no member is picked yet. */
function plannedGroups(armed: ArmedStageTool | null, world: World): StaticSceneParams['plannedGroups'] {
  if (armed?.kind !== 'partition' || armed.side.length === 0) return null
  const rest = world.members.map((member) => member.name).filter((name) => !armed.side.includes(name))
  return [rest, armed.side]
}
