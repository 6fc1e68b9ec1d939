import type { Name } from '../../../../model/name.ts'
import { boxAround, boxCenter, type Box, clampBoxToStage } from '../../../../renderer/graphics/geometry.ts'
import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'
import { DISC_RADIUS, measurePowerButton } from '../../../../renderer/layout/layout-constraints.ts'
import type { StageLayout } from '../../../../renderer/layout/layout.ts'
import { isBoxFree } from '../../../../renderer/layout/place-box.ts'
import { placeBoxCached } from '../../../../renderer/shared/placement.ts'
import { useApp, useSession, useStepSelector } from '../../../session/session-context.tsx'
import { HANDHELD_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import { useT } from '../../kit/use-t.ts'
import { playAction } from '../../shared/session-actions.ts'
import { useVoteOffer } from '../../shared/use-vote-offer.ts'
import styles from '../Stage.module.css'
import { boxStyle } from './StageHitTargets.tsx'
import { passFocusToMember } from '../../kit/focus.ts'

/** The size of the visible button, in pixels. It holds two lines. */
const [WIDTH, HEIGHT] = [140, 36]
/** How far a member's tag reaches below its disc, in pixels. */
const TAG_ROOM = 15

/**
 * Offers *Ask for votes* beside the member that is furthest behind. Every member that is behind also has the action in its
 * card. A small stage and the Logs view have no room for it, so there it is a link under the caption.
 */
export function AskForVotesButton({
  layout,
  items,
}: {
  readonly layout: StageLayout
  readonly items: readonly DrawnItem[]
}) {
  const t = useT()
  const session = useSession()
  const offer = useVoteOffer()
  const isPlayingSteps = useStepSelector(({ context }) => context.sequence !== null)
  const isBusy = useApp(
    ({ view }) => view.slash !== null || view.selection?.kind === 'member' || view.stage.member !== null,
  )
  const height = useMediaQuery('(pointer: coarse)') ? 44 : HEIGHT
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  // Nothing may cover a verdict, or the votes on their way.
  const isDeciding = items.some(({ kind }) => kind === 'callout')
  if (offer === null || isHandheld || layout.logs !== undefined || isPlayingSteps || isBusy || isDeciding)
    return null
  const { name } = offer
  const box = placeButton(name, height, layout, items)
  if (box === null) return null
  return (
    <button
      key={name}
      type="button"
      className={styles.ask}
      style={boxStyle(box)}
      title={t('stage.askForVotesHint', offer)}
      onClick={({ detail }) => {
        // The button stays until the action has been planned.
        if (detail > 1) return
        passFocusToMember(name)
        playAction(session, () => session.askForVotes(name))
      }}
    >
      <span>{t('stage.askForVotes', offer)}</span>
    </button>
  )
}

/** Returns the box of the button's target, which is `height` pixels tall, or null if there is no room. */
function placeButton(
  name: Name,
  height: number,
  layout: StageLayout,
  items: readonly DrawnItem[],
): Box | null {
  const { positions, k, size } = layout
  const center = positions.get(name)
  if (center === undefined) return null
  const radius = DISC_RADIUS * k
  const power = measurePowerButton(radius)
  const taken = [
    ...[...positions.values()].map(({ x, y }) =>
      boxAround({ x: x + power.x, y: y - power.x }, 2 * power.radius, 2 * power.radius),
    ),
    ...items.flatMap(({ isTransient, kind, box }) =>
      isTransient !== true && ['annotation', 'partition', 'client', 'quorum'].includes(kind) ? box : [],
    ),
  ]
  const tag = { x: center.x, y: center.y + radius }
  const outward = center.x < size.width / 2 ? -1 : 1
  const under = (shift: number) => ({ x: tag.x + shift * outward, y: tag.y + TAG_ROOM + HEIGHT / 2 })
  const beside = (side: number) => ({ x: tag.x + side * (0.75 * radius + 12 + WIDTH / 2), y: tag.y })
  const adjacent = [under(0), under(WIDTH / 3), beside(outward), under(-WIDTH / 3), beside(-outward)]
    .map((point) => clampBoxToStage(boxAround(point, WIDTH, height), size))
    .find((target) => isBoxFree(layout, boxAround(boxCenter(target), WIDTH, HEIGHT), taken))
  if (adjacent !== undefined) return adjacent
  const { box, isFree } = placeBoxCached(layout, {
    width: WIDTH,
    height,
    near: tag,
    taken,
    spare: [...positions.keys()],
  })
  return isFree ? box : null
}
