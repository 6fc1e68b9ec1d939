import { use, useMemo } from 'react'

import { hasLayer } from '../../../../model/frames/layers.ts'
import type { Box } from '../../../../renderer/graphics/geometry.ts'
import type { StageSize } from '../../../../renderer/layout/layout-constraints.ts'
import { useApp, useDetailLevel, useCapabilities } from '../../../session/session-context.tsx'
import { PHONE_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import { TaskPanelContext } from '../../shared/task-panel-context.ts'
import { useHomeworkLogsHeight } from '../../shared/use-side-view.ts'
import type { LogsOptions } from '../../../../renderer/shared/input.ts'
import { selectDrawnView } from '../../../session/inside-member.ts'
import { listReservedBoxes } from './reserved-boxes.ts'
import { hasTrait } from '../../../../model/view.ts'

/** Returns whether a task panel's preview takes the room of the stage's controls, as it does on a phone. */
function useIsPreviewOnPhone(): boolean {
  const isPreview = use(TaskPanelContext)?.isStagePreview === true
  return useMediaQuery(PHONE_MEDIA_QUERY) && isPreview
}

/** Returns whether a homework's logs need the whole stage, as they do on a phone. Its members still have their cards. */
export function useIsHomeworkOnPhone(): boolean {
  const isHomework = useHomeworkLogsHeight() > 0
  const showsLogs = useApp(({ view }) => view.stage.kind === 'logs')
  return useMediaQuery(PHONE_MEDIA_QUERY) && isHomework && showsLogs
}

/** Returns whether the action bar is offered, and has room. */
export function useHasActionBar(): boolean {
  const { hasActionBar } = useCapabilities()
  return !useIsPreviewOnPhone() && hasActionBar
}

/** Returns whether a close-up's lines may be dragged, and their handles have room. */
export function useCanDragLines(): boolean {
  const { canDragLines } = useCapabilities()
  return !useIsPreviewOnPhone() && canDragLines
}

/** Returns which controls float over the stage: those that are offered, and have room. */
export function useStageControls() {
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const { hasDetails, hasViewTabs, ownsWindow } = useCapabilities()
  const [kind, isDetailsOpen] = useApp(({ view }) => [view.stage.kind, view.isDetailsOpen] as const)
  const isInside = hasTrait(kind, 'hasMember')
  const hasActions = useHasActionBar()
  const hasMenu = hasLayer(useDetailLevel(), 'menu')
  // Above a phone's sheet, the ring needs the room.
  const isCramped = hasDetails && phone && isDetailsOpen && kind === 'cluster'
  const isHomework = useIsHomeworkOnPhone()
  const hasTabs = !useIsPreviewOnPhone() && hasViewTabs && !isCramped && !isHomework
  // A figure has a fixed height, all of which an opened member needs.
  const hasRoomForStatus = !hasTrait(kind, 'hasComponent') && (ownsWindow || !isInside)
  return {
    hasStatus: hasActions && hasMenu && hasRoomForStatus && !isHomework,
    isInside,
    hasDetails,
    hasTabs,
    hasNotation: hasTabs && kind === 'logs',
  }
}

/** Returns the boxes that the stage's floating controls cover now. */
export function useReservedBoxes({ width, height, isPresenting = false }: StageSize): readonly Box[] {
  const { hasStatus, hasTabs, hasNotation, isInside } = useStageControls()
  return useMemo(
    () => listReservedBoxes({ width, height, isPresenting }, { hasStatus, hasTabs, hasNotation, isInside }),
    [width, height, isPresenting, hasStatus, hasTabs, hasNotation, isInside],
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
