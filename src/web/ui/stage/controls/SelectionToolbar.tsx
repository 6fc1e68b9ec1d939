import { X } from 'lucide-react'
import { useLayoutEffect, useState, type CSSProperties } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { Name } from '../../../../model/name.ts'
import type { World } from '../../../../model/frames/world.ts'
import { estimateTextWidth } from '../../../../renderer/graphics/text-width.ts'
import { usePlaybackHold } from '../../shared/session-hooks.ts'
import { HANDHELD_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import { Toolbar, ToolbarButton } from '../../kit/Toolbar.tsx'
import { CardDock } from './CardDock.tsx'
import { getLinkActions } from './stage-actions.ts'
import styles from '../Stage.module.css'
import { playAction } from '../../shared/session-actions.ts'
import { boxCenter, inflateBox } from '../../../../renderer/graphics/geometry.ts'
import type { StageLayout } from '../../../../renderer/layout/layout.ts'
import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'
import { placeBoxCached } from '../../../../renderer/shared/placement.ts'
import type { SelectableStageItem } from '../../../../model/frames/emphasis.ts'
import { findTargetBox } from '../../../../renderer/shared/selection.ts'
import { FONT_SIZE, WEIGHT } from '../../../../renderer/graphics/measures.ts'
import { MessageCard } from '../../selection-card/MessageCard.tsx'

/** Toolbar height for touch input, in pixels. It is shorter with a mouse. */
const TOOLBAR_HEIGHT = 46

interface ToolbarProps {
  readonly world: World
  readonly target: SelectableStageItem
}

/** A floating toolbar next to the selected link, with its actions. A message's card is always docked. */
export function SelectionToolbar({
  world,
  layout,
  items,
  target,
  onCrowded,
}: ToolbarProps & {
  readonly layout: StageLayout
  readonly items: readonly DrawnItem[]
  /** Called when there is no position near the selection where the toolbar would cover nothing. */
  readonly onCrowded: () => void
}) {
  const t = useT()
  const link = target.kind === 'link' ? target : null
  const own = link && findTargetBox(link, items, layout)
  const widths = (link === null ? [] : getLinkActions(link.a, link.b, world, t)).map(
    ({ label }) => estimateTextWidth(label, FONT_SIZE.body, WEIGHT.medium) + 25,
  )
  const placement =
    own &&
    placeBoxCached(layout, {
      width: Math.ceil(widths.reduce((sum, width) => sum + width, 40)),
      height: TOOLBAR_HEIGHT,
      near: boxCenter(own),
      taken: [
        inflateBox(own, 4),
        ...items.flatMap(({ kind, box }) => (['client', 'quorum', 'partition'].includes(kind) ? box : [])),
      ],
    })
  const crowded = target.kind === 'message' || placement?.isFree === false
  useLayoutEffect(() => {
    if (crowded) onCrowded()
  }, [crowded, onCrowded])
  if (link === null || crowded) return null
  const style = placement === null ? undefined : { left: placement.box.x, top: placement.box.y }
  return <LinkToolbar world={world} link={link} className={styles.row} style={style} />
}

/**
 * A link's toolbar or a message's card, docked under the stage. On a phone it holds playback until the user acts, because
 * a message would otherwise arrive between two taps.
 */
export function DockedSelectionToolbar({ world, target }: ToolbarProps) {
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  const acts = useApp(({ run }) => run.userActions.length)
  const [before] = useState(acts)
  usePlaybackHold(isHandheld && (target.kind === 'link' || target.kind === 'message') && acts === before)
  if (target.kind === 'link') return <LinkToolbar world={world} link={target} className={styles.docked} />
  if (target.kind !== 'message') return null
  return (
    <CardDock>
      <MessageCard key={target.id} id={target.id} />
    </CardDock>
  )
}

function LinkToolbar({
  world,
  link: { a, b },
  ...props
}: {
  readonly world: World
  readonly link: { readonly a: Name; readonly b: Name }
  readonly className: string | undefined
  readonly style?: CSSProperties | undefined
}) {
  const t = useT()
  const session = useSession()
  return (
    <Toolbar {...props} aria-label={t('stage.actionsOf', { what: `${a} – ${b}` })} data-actions="">
      {getLinkActions(a, b, world, t).map(({ id, label, inputs }) => (
        <ToolbarButton
          key={id}
          className={styles.act}
          onClick={() => playAction(session, () => session.act(...inputs))}
        >
          {label}
        </ToolbarButton>
      ))}
      <ToolbarButton
        className={styles.act}
        aria-label={t('stage.close')}
        onClick={() => session.select(null)}
      >
        <X size={16} aria-hidden />
      </ToolbarButton>
    </Toolbar>
  )
}
