import { isLeftBehind } from '../../../../model/frames/reachability.ts'
import type { Name } from '../../../../model/name.ts'
import {
  boxAround,
  inflateBox,
  type Box,
  overlaps,
  clampBoxToStage,
} from '../../../../renderer/graphics/geometry.ts'
import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'
import { FONT_SIZE, WEIGHT, NARROW_STAGE_WIDTH } from '../../../../renderer/graphics/measures.ts'
import { estimateTextWidth } from '../../../../renderer/graphics/text-width.ts'
import { DISC_RADIUS, measurePowerButton } from '../../../../renderer/layout/layout-constraints.ts'
import type { StageLayout } from '../../../../renderer/layout/layout.ts'
import { outerRimPoint, isBoxFree } from '../../../../renderer/layout/place-box.ts'
import { placeBoxCached } from '../../../../renderer/shared/placement.ts'
import { useApp, useIsLive, useSession, useStepSelector } from '../../../session/session-context.tsx'
import controls from '../../kit/controls.module.css'
import { useMediaQuery } from '../../kit/use-media.ts'
import { useT } from '../../kit/use-t.ts'
import { playAction } from '../../shared/session-actions.ts'
import { useHidesHints } from '../../shared/session-hooks.ts'
import styles from '../Stage.module.css'
import { boxStyle } from './StageHitTargets.tsx'
import { passFocusToMember } from '../../kit/focus.ts'
import { summarizeCluster } from '../../../../model/frames/cluster-status.ts'

const TALLY_HEIGHT = 48
/** How far a member's tag reaches below its disc, in pixels. */
const TAG_ROOM = 11
const BRACKET_ROOM = 56

/**
 * Offers *Ask for votes* beside each member that is behind, in the ring and in the Logs view. Where there is no room, the
 * member's card still has it.
 */
export function AskForVotesButtons({
  layout,
  items,
}: {
  readonly layout: StageLayout
  readonly items: readonly DrawnItem[]
}) {
  const t = useT('stage')
  const session = useSession()
  const names = useApp(({ moment }) =>
    moment === null
      ? []
      : moment.world.members.flatMap((one) => (isLeftBehind(one, moment.world) ? one.name : [])),
  )
  const isPlayingSteps = useStepSelector(({ context }) => context.sequence !== null)
  const isBusy = useApp(
    ({ view }) => view.slash !== null || view.selection?.kind === 'member' || view.inside !== null,
  )
  const isElecting = useApp(
    ({ moment }) => moment !== null && summarizeCluster(moment.world).status === 'electing',
  )
  const height = useMediaQuery('(pointer: coarse)') ? 44 : 34
  const [hidesHints, isLive] = [useHidesHints(), useIsLive()]
  // Nothing may cover a verdict, or the votes on their way.
  const isDeciding = items.some(({ kind }) => kind === 'callout')
  if (hidesHints || isLive || isPlayingSteps || isBusy || isDeciding || isElecting) return null
  const label = t('askForVotes')
  const size = { width: Math.ceil(estimateTextWidth(label, FONT_SIZE.body, WEIGHT.bold)) + 22, height }
  return [...placeButtons(names, size, layout, items)].map(([name, box]) => (
    <button
      key={name}
      type="button"
      className={`${controls.button} ${controls.solid} ${styles.ask}`}
      style={boxStyle(box)}
      aria-label={names.length > 1 ? `${label}: ${name}` : undefined}
      title={t('askForVotesHint', { name })}
      onClick={() => {
        passFocusToMember(name)
        playAction(session, () => session.askForVotes(name))
      }}
    >
      {label}
    </button>
  ))
}

function placeButtons(
  names: readonly Name[],
  { width, height }: Pick<Box, 'width' | 'height'>,
  layout: StageLayout,
  items: readonly DrawnItem[],
): ReadonlyMap<Name, Box> {
  const { logs, positions, k } = layout
  const power = measurePowerButton(DISC_RADIUS * k)
  // The badges on a member's rim. A lifted file passes, so the button does not move for it.
  const rims = [...positions.values()].map(({ x, y }) =>
    boxAround({ x, y: y - power.x }, 2 * (power.x + power.radius), 2 * power.radius),
  )
  const tags = items.flatMap(({ id, kind, box }) =>
    id !== 'lift' && ['annotation', 'partition', 'client', 'quorum'].includes(kind) ? inflateBox(box, 2) : [],
  )
  const placed = new Map<Name, Box>()
  for (const name of names) {
    const center = positions.get(name)
    if (center === undefined) continue
    if (logs !== undefined) {
      // The end of the row shows what is missing, so the button goes past the bracket, or else over the oldest entries.
      const { cells, rowPitch } = logs
      const beside = { x: cells.x + cells.width + BRACKET_ROOM, y: center.y - height / 2, width, height }
      const isFree =
        beside.x + width <= layout.size.width &&
        !items.some(({ kind, box }) => (kind === 'quorum' || kind === 'client') && overlaps(box, beside))
      if (height <= rowPitch) placed.set(name, isFree ? beside : { ...beside, x: cells.x })
      continue
    }
    if (layout.size.width < NARROW_STAGE_WIDTH) {
      // A narrow ring has room for one button, and only a fixed place under its tag shows whose it is.
      const under = { x: center.x - width / 2, y: center.y + DISC_RADIUS * k + TAG_ROOM, width, height }
      const box = [0, -0.3, 0.3]
        .map((shift) => clampBoxToStage({ ...under, x: under.x + shift * width }, layout.size))
        .find((one) => isBoxFree(layout, one, []))
      if (box !== undefined) return placed.set(name, box)
      if (name !== names.at(-1)) continue
    }
    const near = outerRimPoint(layout, name)
    // The tally of its votes will appear there.
    const tally = boxAround(near, 2 * width, TALLY_HEIGHT)
    const taken = [...rims, ...tags, tally, ...placed.values()]
    const { box, isFree } = placeBoxCached(layout, {
      width,
      height,
      near,
      taken,
      spare: [...positions.keys()],
    })
    if (isFree) placed.set(name, box)
  }
  return placed
}
