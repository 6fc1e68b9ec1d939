import { useMemo } from 'react'

import { hasLayer } from '../../../../model/frames/layers.ts'
import { replacesCluster } from '../../../../story/page/side-view.ts'
import type { Box } from '../../../../renderer/graphics/geometry.ts'
import { isStoryNarrating, isStoryRecorded } from '../../../session/story/story-machine.ts'
import {
  useActionsLocked,
  useApp,
  useStorySelector,
  useIsInTour,
  useReaderWord,
} from '../../../session/session-context.tsx'
import { PHONE_MEDIA_QUERY, SHORT_SCREEN_MEDIA_QUERY, CONTAINER_WIDTHS } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import type { LogsOptions } from '../../../../renderer/shared/input.ts'
import { selectDrawnMember } from '../../../session/inside-member.ts'
import type { AppState } from '../../../session/store/app-state.ts'
import { useWhyCard } from '../../shared/why-context.tsx'

/** Returns whether the user is offered the action bar: not in the tour, a narrated story, a presentation or a restricted embed. */
export function useHasActionBar(): boolean {
  const isNarrating = useStorySelector(isStoryNarrating)
  const isLocked = useActionsLocked()
  const isOffered = useApp(
    ({ view }) =>
      hasLayer(view.detail, 'menu') && !view.present && (view.embed?.controls ?? 'full') === 'full',
  )
  return isOffered && !isNarrating && !isLocked
}

/** Returns whether the user may drag a close-up's lines: wherever there is an action bar, or an embedded playground's buttons. */
export function useCanDragLines(): boolean {
  const isEmbeddedPlayground = useApp(({ view }) => view.embed?.playground !== undefined)
  const isLocked = useActionsLocked()
  const isInDemo = useApp(({ view }) => view.demo !== null)
  return (useHasActionBar() || (isEmbeddedPlayground && !isLocked)) && !isInDemo
}

/** Returns whether the user can switch between the cluster view and the inside view. */
export function useCanLookInside(): boolean {
  const isInStory = useHasStoryTabs()
  return useApp(
    ({ route, view }) => (route.page === 'playground' || isInStory) && hasLayer(view.detail, 'menu'),
  )
}

/** Returns whether the stage shows the sequence view. */
export function useIsSequenceShown(): boolean {
  return useApp(({ view }) => view.stage === 'sequence' && view.inside === null)
}

/**
 * Returns whether the user is in control of a story or an exercise that shows other views than the cluster, or has opened a
 * close-up from a panel on a page that otherwise has no tabs.
 */
function useHasStoryTabs(): boolean {
  const isInside = useApp(({ view, route }) => view.inside !== null && route.page !== 'playground')
  const isNarrating = useStorySelector(isStoryNarrating)
  const usesViews = useStorySelector(
    ({ context }) => context.story?.steps.some(({ sideView }) => replacesCluster(sideView)) === true,
  )
  return !isNarrating && (usesViews || isInside)
}

/** Returns which controls float over the stage. Without a seat, Add member is in the action bar. */
export function useStageControls() {
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const isShort = useMediaQuery(SHORT_SCREEN_MEDIA_QUERY)
  const isWhyCardBeside = useWhyCard().target !== null && isShort
  const [page, isEmbedded, isInside, isLogs, isDetailsOpen] = useApp(
    ({ route, view }) =>
      [
        route.page,
        view.embed !== null,
        view.inside !== null,
        selectIsLogsShown({ view }),
        view.isDetailsOpen,
      ] as const,
  )
  const word = useReaderWord()
  // After the tour, the label is in the header, or below a phone's stage.
  const hasWordLabel = useIsInTour() && word !== null
  const hasActions = useHasActionBar()
  const isPlayground = hasActions && page === 'playground'
  // A recorded story has no actions, but its views can be explored.
  const isRecorded = useStorySelector(isStoryRecorded)
  const hasStoryTabs = useHasStoryTabs() && (hasActions || isRecorded)
  const isCluster = !useIsSequenceShown() && !isInside && !isLogs
  const hasDetails = isPlayground && !isEmbedded
  // Above a phone's sheet, the ring needs the room, and a member's menu leads inside.
  const isCramped = hasDetails && phone && isCluster && isDetailsOpen
  const hasTabs = hasStoryTabs || (isPlayground && !isCramped)
  return {
    hasQuorum: hasActions && !isEmbedded && isCluster,
    hasDetails,
    // Beside a panel, the logs need the whole width.
    hasSeat: hasDetails && !phone && (isCluster || (isLogs && !isDetailsOpen && !isWhyCardBeside)),
    hasInsideLink: hasDetails && !phone && (isCluster || isLogs),
    hasTabs,
    hasNotation: hasTabs && isLogs,
    hasWordLabel,
  }
}

/**
 * Returns the boxes, in stage pixels, that floating controls cover and the drawing must avoid. They match
 * `StageControls.module.css`.
 */
export function useReservedBoxes({
  width,
  height,
}: {
  readonly width: number
  readonly height: number
}): readonly Box[] {
  const { hasQuorum, hasDetails, hasSeat, hasTabs, hasNotation, hasWordLabel } = useStageControls()
  return useMemo(() => {
    const top = hasTabs ? 48 : 0
    const quorum = { x: 8, y: top + 12, width: width < CONTAINER_WIDTHS.m ? 270 : 360, height: 34 }
    // On a wide stage, the box also holds the button that scrolls to the newest entries.
    const notation =
      width < CONTAINER_WIDTHS.xs
        ? { x: width - 48, y: 52, width: 44, height: 44 }
        : width < CONTAINER_WIDTHS.l
          ? { x: width - 96, y: 8, width: 92, height: 44 }
          : { x: 272, y: 8, width: 260, height: 44 }
    return [
      ...(hasTabs ? [{ x: 8, y: 8, width: Math.min(256, width - 60), height: 44 }] : []),
      ...(hasNotation ? [notation] : []),
      ...(hasQuorum && height >= 200 ? [quorum] : []),
      ...(hasDetails ? [{ x: width - 104, y: 8, width: 96, height: 44 }] : []),
      ...(hasWordLabel ? [{ x: width - 242, y: 8, width: 230, height: 34 }] : []),
      ...(hasSeat ? [{ x: width - 120, y: height - 112, width: 104, height: 96 }] : []),
    ]
  }, [width, height, hasQuorum, hasDetails, hasSeat, hasTabs, hasNotation, hasWordLabel])
}

function selectIsLogsShown({ view }: Pick<AppState, 'view'>): boolean {
  return view.stage === 'logs' && view.inside === null
}

/** Returns the renderer's options for the Logs view, or undefined in any other view. */
export function useLogsOptions(): LogsOptions | undefined {
  const [isShown, notation, end, entry] = useApp(
    ({ view, run }) =>
      [
        view.stage === 'logs' && selectDrawnMember({ view, run }) === null,
        view.showsNotation,
        view.logsEnd,
        view.selection?.kind === 'entry' ? view.selection : null,
      ] as const,
  )
  return useMemo(() => (isShown ? { notation, end, entry } : undefined), [isShown, notation, end, entry])
}
