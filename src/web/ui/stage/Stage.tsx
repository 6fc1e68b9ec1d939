import {
  type RefObject,
  use,
  useCallback,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react'

import { isSpotlight } from '../../../renderer/shared/emphasis.ts'
import { useT } from '../kit/use-t.ts'
import {
  useApp,
  useSession,
  useCoarseWorld,
  useStorySelector,
  useCapabilities,
} from '../../session/session-context.tsx'
import { getStoryMode, isStoryNarrating } from '../../session/story/story-state.ts'
import { hasLayer } from '../../../model/frames/layers.ts'
import type { World } from '../../../model/frames/world.ts'
import { getDisabledSafetyRules } from '../../../model/recording/config.ts'
import { getElectionMicros } from '../../../model/recording/recording.ts'
import type { StageSize } from '../../../renderer/layout/layout-constraints.ts'
import type { AppSelection } from '../../session/store/app-state.ts'
import { toLocalPoint, useElementSize } from '../kit/use-size.ts'
import { useEmphasis } from '../shared/use-emphasis.ts'
import { HANDHELD_MEDIA_QUERY, SHORT_EMBED_MEDIA_QUERY } from '../kit/breakpoints.ts'
import { useMediaQuery, useViewport } from '../kit/use-media.ts'
import { ActivityStrip, FloatingMemberCard, InsideControls, LogsControls, MemberMenus } from './deferred.ts'
import { InFlightMessageButtons, StageHitTargets, HealButton, boxStyle } from './controls/StageHitTargets.tsx'
import { registerStageCapture } from './drawing-capture.ts'
import styles from './Stage.module.css'
import { StageFooter, selectionToStageItem } from './controls/StageFooter.tsx'
import { StageControls } from './controls/StageControls.tsx'
import {
  useReservedBoxes,
  useLogsOptions,
  useCanDragLines,
  useIsHomeworkOnPhone,
} from './controls/use-stage-controls.ts'
import { useStageShortcuts } from './controls/use-stage-shortcuts.ts'
import { formatDisabledRules } from '../../../i18n/captions.ts'
import type { StageOptions } from '../../../renderer/shared/input.ts'
import { listDrawnItems } from '../../../renderer/graphics/mark.ts'
import { layoutSeating, seatMembers } from '../../../renderer/shared/seating.ts'
import type { SelectableStageItem } from '../../../model/frames/emphasis.ts'
import { hitTestStage } from '../../../renderer/shared/selection.ts'
import { selectHasStar } from './stage-moment.ts'
import { useJoiningMembers } from './use-joining-members.ts'
import { StageDrawer } from './stage-drawer.ts'
import { StagePicture } from './painter/StagePicture.tsx'
import { locateRequestRow } from '../activities/locate-row.ts'
import { ColumnContext } from '../shared/column-context.ts'
import { subscribeToAnimationFrame, usePlayback } from '../shared/frame-loop.ts'
import { Transcript } from '../shared/Transcript.tsx'
import { useLayoutTween } from './use-layout-tween.ts'
import { findItemAt, openLogItem } from './logs/log-navigation.ts'
import { hitTestInside, useInsideOptions } from './inside/inside-selection.ts'
import { minCloseUpHeight } from '../../../renderer/layout/close-up-layout.ts'
import { PowerButtons } from './controls/PowerButtons.tsx'
import { useSlashGesture } from './controls/Slash.tsx'
import { playAction } from '../shared/session-actions.ts'
import type { Name } from '../../../model/name.ts'
import { TourLineHint } from '../tour/TourLineHint.tsx'
import { passFocusToMember } from '../kit/focus.ts'
import { SelectionCard, useCardSelection } from './controls/SelectionCard.tsx'
import { selectDrawnView } from '../../session/inside-member.ts'
import { PAGE_COLUMN, placeStrip, WIDE_STAGE_WIDTH } from '../../../renderer/layout/homes.ts'
import { allStoryCaptions, type PlayedStory } from '../../../story/story.ts'

/** The extra pixels that a close-up needs to keep its handles in a figure that zooming has made short. */
const HANDLE_ROOM = 40

/**
 * Draws the cluster, filling its container. `isHalf` marks one side of a comparison.
 */
export function Stage({ isHalf = false }: { readonly isHalf?: boolean }) {
  const { canAct, isProjected: isPresenting, ownsWindow } = useCapabilities()
  const { ref, size: measured } = useElementSize<HTMLDivElement>()
  const hasColumn = use(ColumnContext)
  const windowHeight = useViewport().height
  const size = useMemo(
    () =>
      isPresenting ? { ...measured, isPresenting } : hasColumn ? { ...measured, windowHeight } : measured,
    [measured, isPresenting, hasColumn, windowHeight],
  )
  const isShortEmbed = useMediaQuery(SHORT_EMBED_MEDIA_QUERY) && !ownsWindow
  const isInside = useApp(({ view }) => view.stage.member !== null)
  const canDrag = useCanDragLines()
  const minHeight =
    minCloseUpHeight(useReservedBoxes(size), canDrag) + (isShortEmbed && canDrag ? HANDLE_ROOM : 0)
  const world = useCoarseWorld()
  const selected = useApp(({ view }) => view.selection)
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY) && ownsWindow
  const isRing = useApp((state) => selectDrawnView(state).kind === 'cluster')
  const hasCardPlace = hasColumn || (isRing && !isHandheld && size.width >= WIDE_STAGE_WIDTH)
  return (
    <div className={styles.frame} data-overflows={(hasColumn && isRing) || undefined}>
      <div className={styles.scroller} tabIndex={isShortEmbed ? 0 : undefined}>
        <div
          ref={ref}
          className={styles.stage}
          // An embed that scrolled would capture the page's wheel, so only a short one does.
          style={isInside && (ownsWindow || isShortEmbed) ? { minHeight } : undefined}
          data-testid="stage"
          data-stage=""
        >
          {world !== null && size.width > 80 && size.height > 40 && (
            <StageDrawing world={world} size={size} isHalf={isHalf} hasCardPlace={hasCardPlace} />
          )}
        </div>
      </div>
      {selected?.kind === 'member' && canAct && !isInside && !hasCardPlace && (
        <FloatingMemberCard key={selected.member} name={selected.member} />
      )}
      {!isHandheld && <StageFooter hasCardPlace={hasCardPlace} />}
    </div>
  )
}

function StageDrawing({
  world,
  size,
  isHalf,
  hasCardPlace,
}: {
  readonly world: World
  readonly size: StageSize
  readonly isHalf: boolean
  /** Whether the selection's card goes in a column: the page's, or else the stage's. */
  readonly hasCardPlace: boolean
}) {
  const t = useT()
  const pictureTexts = useT('picture')
  const session = useSession()
  const [hoveredPower, hoverPower] = useState<Name | null>(null)
  const cardSelection = useCardSelection()
  const hasColumn = use(ColumnContext)
  const hasSelectionCard = hasCardPlace && !hasColumn && cardSelection !== null
  const section = useRef<HTMLElement>(null)
  const options = useStageOptions(size, isHalf, hoveredPower, hasSelectionCard, section)
  const { emphasis, powerButtons, joining } = options
  const [selected, isReducedMotion] = useApp(
    ({ view }) => [view.selection, view.motion === 'reduced'] as const,
  )
  const { ownsWindow, hasControlBar, captionAuthor, isProjected } = useCapabilities()
  const isExercise = captionAuthor === 'exercise'
  const hasMenu = hasLayer(emphasis, 'menu')
  const layout = layoutSeating(seatMembers(world, joining), options)
  // A story stops at its events, which cuts the renderer's glides short.
  const recording = useApp(({ run }) => run.recording)
  const tween = useLayoutTween(
    layout,
    useStorySelector(isStoryNarrating) || (joining?.waiting.length ?? 0) > 0 ? layout : recording,
    isReducedMotion,
  )
  useStageShortcuts(world, selected, hasMenu)
  usePlayback()
  const drawer = useMemo(
    () => new StageDrawer(session, options, pictureTexts, tween),
    [session, options, pictureTexts, tween],
  )
  const snapshot = useSyncExternalStore(drawer.subscribe, drawer.getSnapshot)
  const { items, isPlaying } = snapshot
  const capture = useEffectEvent(
    () =>
      section.current && {
        marks: drawer.marks(),
        size,
        element: section.current,
        drawAlone: () => drawer.drawAlone(),
      },
  )
  const pictureSize = useMemo(
    () => (hasColumn ? { ...size, width: size.width + PAGE_COLUMN.width } : size),
    [size, hasColumn],
  )
  // The page makes way in the same frame, which a snapshot is too late for.
  const flagCard = useEffectEvent(() => {
    const [element, value] = [
      section.current,
      drawer.needsPagePlace ? (isPlaying ? 'playing' : 'paused') : undefined,
    ]
    if (element === null || element.dataset.drawsCard === value) return
    if (value === undefined) delete element.dataset.drawsCard
    else element.dataset.drawsCard = value
  })
  useLayoutEffect(() => subscribeToAnimationFrame(() => flagCard()), [])
  const strip = options.locateRequest !== undefined && !hasColumn ? placeStrip(layout.homes) : undefined
  // A script that sees the stage's buttons can rely on `drawn()`.
  useLayoutEffect(() => registerStageCapture(() => capture()), [])

  const canBreak = hasMenu && powerButtons !== undefined
  // A lecturer may cut the network of a simple picture too.
  const canSlash =
    (canBreak || (isProjected && powerButtons !== undefined)) &&
    (options.logs ?? options.inside) === undefined
  const slashHandlers = useSlashGesture(world, canSlash ? layout : null)
  const heal = (): void => playAction(session, () => session.act({ kind: 'heal' }))
  const pressHeal = (): void => {
    passFocusToMember(world.cluster.leader)
    heal()
  }

  const handleClick = (event: React.MouseEvent<HTMLElement>): void => {
    if (event.target !== event.currentTarget || !hasMenu) return
    const [point, drawn] = [toLocalPoint(event, event.currentTarget), listDrawnItems(drawer.marks())]
    const part = options.inside === undefined ? null : hitTestInside(point, drawn)
    if (part !== null) return session.select(part)
    const hit = hitTestStage(point, drawn, layout)
    const cell = options.logs === undefined || hit?.kind === 'message' ? undefined : findItemAt(point, drawn)
    if (cell !== undefined) openLogItem(session, cell, drawn)
    else if (hit?.kind !== 'partition') session.select(hit)
    else if (canBreak) heal()
  }
  // In the ring, a member's button covers its entries. Once the member is selected, a click goes through to them.
  const handleMemberEntryClick = (event: React.MouseEvent<HTMLElement>): void => {
    const isOnSelected =
      event.target instanceof Element && event.target.matches('[data-member][aria-pressed=true]')
    if (!isOnSelected || event.detail === 0 || options.inside !== undefined) return
    const { member, entry } =
      findItemAt(toLocalPoint(event, event.currentTarget), listDrawnItems(drawer.marks())) ?? {}
    if (member === undefined || entry === undefined) return
    event.stopPropagation()
    session.select({ kind: 'entry', member, ...entry, showsCard: true })
  }
  const hoveredMessage = options.hover?.kind === 'message' ? options.hover.id : null
  const hoverMessage = (event: React.PointerEvent<HTMLElement>): void => {
    const canHover = hasMenu && !isPlaying && event.type === 'pointermove' && event.buttons === 0
    if (event.target !== event.currentTarget) return
    const hit = canHover ? hitTestStage(toLocalPoint(event, event.currentTarget), items, layout) : null
    const message = hit?.kind === 'message' ? hit : null
    if ((message?.id ?? null) !== hoveredMessage) session.hover(message)
  }
  const targets = { world, layout, items, selection: selected }
  return (
    <section
      ref={section}
      className={`${styles.layer} ${styles.ground}`}
      aria-label={t('stage.picture')}
      data-logs={options.logs !== undefined || undefined}
      data-slash={canSlash ? (ownsWindow ? '' : 'embedded') : undefined}
      data-hovering={(hoveredMessage !== null && !isPlaying) || undefined}
      {...slashHandlers}
      onPointerMoveCapture={hoverMessage}
      onPointerOut={hoverMessage}
      onClick={handleClick}
      onClickCapture={handleMemberEntryClick}
    >
      <StageControls />
      <StagePicture drawer={drawer} size={pictureSize} snapshot={snapshot} />
      {strip !== undefined && <ActivityStrip box={strip} />}
      <TourLineHint positions={layout.positions} />
      {hasMenu && <StageHitTargets {...targets} />}
      {powerButtons !== undefined && !hasMenu && isExercise && <MemberMenus world={world} layout={layout} />}
      {powerButtons !== undefined && (
        <PowerButtons
          world={world}
          layout={layout}
          isWholeDisc={!hasMenu && !isExercise && !isProjected}
          onHover={hoverPower}
        />
      )}
      {canBreak && <HealButton {...targets} onClick={pressHeal} />}
      {/* An embedded spotlight is only a picture until the reader takes over, so it need not load any controls. */}
      {options.inside !== undefined && hasMenu && !(hasControlBar && isSpotlight(options)) && (
        <InsideControls member={options.inside.member} layout={layout} items={items} />
      )}
      {hasMenu && !isPlaying && <InFlightMessageButtons {...targets} />}
      {/* Last in tab order, so that an entry's card follows its cell. */}
      {layout.logs !== undefined && (
        <LogsControls
          world={snapshot.world ?? world}
          layout={layout.logs}
          items={items}
          isPlaying={isPlaying}
          isInteractive={hasMenu && !(isProjected && captionAuthor === 'story')}
          stage={section}
        />
      )}
      {hasSelectionCard && layout.homes.card !== undefined && (
        <div
          className={styles.cardPlace}
          style={boxStyle(layout.homes.card)}
          data-yields={(isPlaying && items.some(({ kind }) => kind === 'callout')) || undefined}
        >
          <div className={styles.cardFrame}>
            <SelectionCard selection={cardSelection} />
          </div>
        </div>
      )}
      <Transcript marks={snapshot.marks} isPlaying={isPlaying} />
    </section>
  )
}

/** Collects the view settings that the picture depends on. The result keeps its identity until one of them changes. */
function useStageOptions(
  size: StageSize,
  isHalf: boolean,
  hoveredPower: Name | null,
  hasSelectionCard: boolean,
  section: RefObject<HTMLElement | null>,
): StageOptions {
  const t = useT()
  const [selected, hovered, motion] = useApp(({ view }) => [view.selection, view.hover, view.motion])
  // Every action brings a new copy of the configuration, so only its values are selected.
  const electionMicros = useApp(({ run: { recording }, moment }) =>
    recording === null || moment === null ? 1_000_000 : getElectionMicros(recording, moment.pos),
  )
  const {
    hidesHints,
    hasPowerButtons: offersPower,
    hasActivityList,
    hasDetails,
    isProjected,
  } = useCapabilities()
  // A projected playground has no line to spare, and its timeline says that a rule is off.
  const hasRuleNote = !isHalf && !(isProjected && hasDetails)
  const disabledRules = useApp(({ run: { recording } }) =>
    recording !== null && hasRuleNote ? getDisabledSafetyRules(recording.config) : [],
  )
  // A lecture that was broken into has the playground's controls, and its picture.
  const isInStory = useStorySelector(({ context }) => getStoryMode(context) === 'story') && !hasDetails
  const reservesRequests = useStorySelector(
    ({ context: { story } }) => story !== null && listsRequests(story),
  )
  const reserved = useReservedBoxes(size)
  const emphasis = useEmphasis()
  const inside = useInsideOptions()
  const logs = useLogsOptions()
  const hasStar = useApp(selectHasStar) && !isInStory
  const slash = useApp(({ view }) => view.slash)
  const hasPageColumn = use(ColumnContext)
  const pointed = useApp(({ view }) => view.pointedRow?.members)
  const locateRequest = useCallback(
    (request: number) =>
      hasPageColumn && section.current !== null ? locateRequestRow(request, section.current) : undefined,
    [hasPageColumn, section],
  )
  const isListed = hasActivityList && !isHalf
  const joining = useJoiningMembers()
  const isHomework = useIsHomeworkOnPhone()
  const hasPowerButtons = offersPower && !isHalf && !isHomework
  return useMemo(
    () => ({
      size,
      reserved,
      emphasis,
      selection: selectionToStageItem(selected),
      hover: selectionToStageItem(hovered) ?? ((inside ?? logs) === undefined ? memberOf(selected) : null),
      hasPageColumn,
      locateRequest: isListed ? locateRequest : undefined,
      pointed,
      hasSelectionCard,
      reservesRequests,
      slash,
      powerButtons: hasPowerButtons ? { hovered: hoveredPower } : undefined,
      hidesHints,
      joining,
      rulesOff: formatDisabledRules(disabledRules, t),
      electionMicros,
      isStill: motion === 'reduced' || emphasis.mode === 'outline',
      // A spotlight is the playground's picture, narrowed to one mechanism.
      isFreePlay: (!isInStory || isSpotlight({ emphasis })) && hasLayer(emphasis, 'menu'),
      hasStar,
      inside,
      logs,
    }),
    [
      size,
      reserved,
      emphasis,
      selected,
      hovered,
      hasPageColumn,
      isListed,
      locateRequest,
      pointed,
      hasSelectionCard,
      reservesRequests,
      slash,
      hasPowerButtons,
      hoveredPower,
      hidesHints,
      joining,
      disabledRules,
      electionMicros,
      t,
      motion,
      isInStory,
      hasStar,
      inside,
      logs,
    ],
  )
}

function listsRequests(story: PlayedStory): boolean {
  return allStoryCaptions(story).some(({ layers }) => layers?.includes('client') ?? true)
}

/** Maps an entry or file selected in a panel to its member, so that the stage can highlight it. */
function memberOf(selection: AppSelection | null): SelectableStageItem | null {
  return selection?.kind === 'entry' || selection?.kind === 'file'
    ? { kind: 'member', member: selection.member }
    : null
}
