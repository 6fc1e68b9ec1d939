import { use, useMemo } from 'react'

import { useApp, useCoarseWorld, useCapabilities } from '../../session/session-context.tsx'
import { useElementSize } from '../kit/use-size.ts'
import { HANDHELD_MEDIA_QUERY, SHORT_EMBED_MEDIA_QUERY } from '../kit/breakpoints.ts'
import { useMediaQuery, useViewport } from '../kit/use-media.ts'
import { FloatingMemberCard } from './deferred.ts'
import styles from './Stage.module.css'
import { StageFooter } from './controls/StageFooter.tsx'
import { useReservedBoxes, useCanDragLines } from './controls/use-stage-controls.ts'
import { ColumnContext } from '../shared/column-context.ts'
import { minCloseUpHeight } from '../../../renderer/layout/close-up-layout.ts'
import { selectDrawnView } from '../../session/inside-member.ts'
import { WIDE_STAGE_WIDTH } from '../../../renderer/layout/homes.ts'
import { StageDrawing } from './StageDrawing.tsx'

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
