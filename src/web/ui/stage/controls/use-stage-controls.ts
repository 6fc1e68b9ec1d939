import { use, useMemo } from 'react'

import { hasLayer } from '../../../../model/frames/layers.ts'
import { replacesCluster } from '../../../../story/page/side-view.ts'
import type { Box } from '../../../../renderer/graphics/geometry.ts'
import { getStoryMode, isStoryNarrating, isStoryRecorded } from '../../../session/story/story-state.ts'
import {
  useActionsLocked,
  useApp,
  useStorySelector,
  useDetailLevel,
} from '../../../session/session-context.tsx'
import { PHONE_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import { TaskPanelContext } from '../../shared/task-panel-context.ts'
import type { LogsOptions } from '../../../../renderer/shared/input.ts'
import { selectDrawnView } from '../../../session/inside-member.ts'
import { listReservedBoxes } from './reserved-boxes.ts'
import { hasTrait } from '../../../../model/view.ts'

/**
 * Returns whether the user is offered the action bar: not in a presentation, or in a narrated story other than a demo. An embed has it only as a
 * playground or an exercise. On a phone, a task panel's preview needs the room.
 */
export function useHasActionBar(): boolean {
  const isPhone = useMediaQuery(PHONE_MEDIA_QUERY)
  const isPreview = use(TaskPanelContext)?.isStagePreview === true
  const isNarrating = useStorySelector(isStoryNarrating)
  const isExercise = useStorySelector(({ context }) => getStoryMode(context) === 'exercise')
  const isLocked = useActionsLocked()
  const hasMenu = hasLayer(useDetailLevel(), 'menu')
  const isOffered = useApp(({ route, view: { present, embed } }) => {
    const isPlayground = route.page === 'playground'
    // A simple picture has actions only in the playground, or in a figure that the reader has taken over.
    if ((!hasMenu && !isPlayground) || present) return false
    if (embed === null) return isPlayground || !isNarrating
    const hasControls = embed.playground !== undefined || embed.controls === 'full' || isExercise
    return embed.controls !== 'none' && hasControls && !isNarrating
  })
  return isOffered && !isLocked && !(isPhone && isPreview)
}

/** Returns whether the user may drag a close-up's lines. */
export function useCanDragLines(): boolean {
  const isNarrating = useStorySelector(isStoryNarrating)
  const hasMenu = hasLayer(useDetailLevel(), 'menu')
  return useHasActionBar() && hasMenu && !isNarrating
}

/** Returns whether the user can switch between the cluster view and the inside view. */
export function useCanLookInside(): boolean {
  const isInStory = useHasStoryTabs()
  const hasMenu = hasLayer(useDetailLevel(), 'menu')
  return useApp(({ route }) => route.page === 'playground' || isInStory) && hasMenu
}

/**
 * Returns whether the user is in control of a story or an exercise that shows other views than the cluster, or has opened a
 * close-up from a panel on a page that otherwise has no tabs.
 */
function useHasStoryTabs(): boolean {
  const isInside = useApp(({ view, route }) => view.stage.member !== null && route.page !== 'playground')
  const isNarrating = useStorySelector(isStoryNarrating)
  const usesViews = useStorySelector(
    ({ context }) => context.story?.steps.some(({ sideView }) => replacesCluster(sideView)) === true,
  )
  return !isNarrating && (usesViews || isInside)
}

/** Returns which controls float over the stage, and whether the page has Details. */
export function useStageControls() {
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const [page, embed, isInside, isLogs, isDetailsOpen] = useApp(
    ({ route, view }) =>
      [
        route.page,
        view.embed,
        view.stage.member !== null,
        view.stage.kind === 'logs',
        view.isDetailsOpen,
      ] as const,
  )
  const hasActions = useHasActionBar()
  const hasMenu = hasLayer(useDetailLevel(), 'menu')
  const isPlayground = hasActions && page === 'playground'
  // A recorded story has no actions, but its views can be explored.
  const isRecorded = useStorySelector(isStoryRecorded)
  const hasStoryTabs = useHasStoryTabs() && (hasActions || isRecorded)
  const isComponent = useApp(({ view }) => hasTrait(view.stage.kind, 'hasComponent'))
  const hasDetails = isPlayground && embed === null
  // Above a phone's sheet, the ring needs the room.
  const isCramped = hasDetails && phone && isDetailsOpen && !isComponent && !isInside && !isLogs
  // An embedded playground has the one view that its author chose, and a height that fits it.
  const hasOneView = embed?.playground !== undefined
  const hasTabs = !hasOneView && (hasStoryTabs || (isPlayground && !isCramped))
  // A figure has a fixed height, all of which an opened member needs.
  const hasRoomForStatus = !isComponent && (embed === null || !isInside)
  return {
    hasStatus: hasActions && hasMenu && hasRoomForStatus,
    isInside,
    hasDetails,
    hasTabs,
    hasNotation: hasTabs && isLogs,
  }
}

/** Returns the boxes that the stage's floating controls cover now. */
export function useReservedBoxes({
  width,
  height,
}: {
  readonly width: number
  readonly height: number
}): readonly Box[] {
  const { hasStatus, hasTabs, hasNotation, isInside } = useStageControls()
  return useMemo(
    () => listReservedBoxes({ width, height }, { hasStatus, hasTabs, hasNotation, isInside }),
    [width, height, hasStatus, hasTabs, hasNotation, isInside],
  )
}

/** Returns the renderer's options for the Logs view, or undefined in any other view. */
export function useLogsOptions(): LogsOptions | undefined {
  const [isShown, notation, end, entry] = useApp(
    ({ view, run }) =>
      [
        selectDrawnView({ view, run }).kind === 'logs',
        view.showsNotation,
        view.logsEnd,
        view.selection?.kind === 'entry' ? view.selection : null,
      ] as const,
  )
  return useMemo(() => (isShown ? { notation, end, entry } : undefined), [isShown, notation, end, entry])
}
