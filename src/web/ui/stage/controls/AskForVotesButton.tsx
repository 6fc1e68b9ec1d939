import { findFurthestBehind } from '../../../../model/frames/reachability.ts'
import type { Name } from '../../../../model/name.ts'
import {
  boxAround,
  boxCenter,
  inflateBox,
  type Box,
  overlaps,
  clampBoxToStage,
} from '../../../../renderer/graphics/geometry.ts'
import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'
import { DISC_RADIUS, measurePowerButton } from '../../../../renderer/layout/layout-constraints.ts'
import type { StageLayout } from '../../../../renderer/layout/layout.ts'
import { isBoxFree } from '../../../../renderer/layout/place-box.ts'
import { placeBoxCached } from '../../../../renderer/shared/placement.ts'
import { useApp, useIsLive, useSession, useStepSelector } from '../../../session/session-context.tsx'
import { NARROW_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import { useT } from '../../kit/use-t.ts'
import { playAction } from '../../shared/session-actions.ts'
import { useHidesHints } from '../../shared/session-hooks.ts'
import styles from '../Stage.module.css'
import { boxStyle } from './StageHitTargets.tsx'
import { passFocusToMember } from '../../kit/focus.ts'
import { summarizeCluster } from '../../../../model/frames/cluster-status.ts'

/** The size of the visible button, in pixels. Its target is taller, and holds the offer's two lines. */
const [WIDTH, HEIGHT] = [116, 24]
/** How far a member's tag reaches below its disc, in pixels. */
const TAG_ROOM = 15
const BRACKET_ROOM = 56

/**
 * Offers *Ask for votes* beside the member that is furthest behind, in the ring and in the Logs view. If a leader is in the
 * way, the button turns into the offer to crash it. Every member that is behind also has the action in its card.
 * A phone's stage has no room for it, so there it is a link under the caption.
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
  const furthest = useApp(({ moment }) => moment && findFurthestBehind(moment.world))
  const candidate = useApp(({ notice }) => notice?.candidate)
  const hasLeader = useApp(({ moment }) => moment?.world.cluster.leaderHasQuorum === true)
  const isPlayingSteps = useStepSelector(({ context }) => context.sequence !== null)
  const isBusy = useApp(
    ({ view }) => view.slash !== null || view.selection?.kind === 'member' || view.inside !== null,
  )
  const isElecting = useApp(
    ({ moment }) => moment !== null && summarizeCluster(moment.world).status === 'electing',
  )
  const height = useMediaQuery('(pointer: coarse)') ? 44 : 34
  const isNarrow = useMediaQuery(NARROW_MEDIA_QUERY)
  const [hidesHints, isLive] = [useHidesHints(), useIsLive()]
  // Nothing may cover a verdict, or the votes on their way.
  const isDeciding = items.some(({ kind }) => kind === 'callout')
  if (isNarrow || hidesHints || isLive || isPlayingSteps || isBusy || isDeciding || isElecting) return null
  const [name, isOffer] = [candidate ?? furthest, candidate !== undefined]
  if (name === null) return null
  const box = placeButton(name, height, layout, items)
  if (box === null) return null
  return (
    <button
      key={name}
      type="button"
      className={styles.ask}
      style={boxStyle(box)}
      data-crash-offer={isOffer || undefined}
      title={isOffer ? undefined : t('stage.askForVotesHint', { name })}
      onClick={({ detail }) => {
        // The second click of a double click would land on the offer.
        if (detail > 1) return
        // The button keeps the focus if it is about to become the offer.
        if (isOffer || !hasLeader) passFocusToMember(name)
        playAction(session, () => session.askForVotes(name, { crashesLeader: isOffer }))
      }}
    >
      <span>{t(isOffer ? 'showMe.crashAndAsk' : 'stage.askForVotes')}</span>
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
  const { logs, positions, k, size } = layout
  const center = positions.get(name)
  if (center === undefined) return null
  if (logs !== undefined) {
    // The end of the row shows what is missing, so the button goes past the bracket, or else into that gap, or over the oldest entries.
    const { cells, rowPitch } = logs
    if (height > rowPitch) return null
    const beside = { x: cells.x + cells.width + BRACKET_ROOM, y: center.y - height / 2, width: WIDTH, height }
    const isFree =
      beside.x + WIDTH <= size.width &&
      !items.some(({ kind, box }) => (kind === 'quorum' || kind === 'client') && overlaps(box, beside))
    if (isFree) return beside
    const gap = { ...beside, x: cells.x + cells.width - WIDTH }
    const isGapFree = !items.some(({ kind, box }) => kind === 'entry' && overlaps(box, inflateBox(gap, -6)))
    return isGapFree ? gap : { ...beside, x: cells.x }
  }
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
