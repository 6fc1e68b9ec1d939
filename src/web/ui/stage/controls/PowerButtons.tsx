import type { Translator } from '../../../../i18n/translator.ts'
import { type MemberView, type World } from '../../../../model/frames/world.ts'
import type { Name } from '../../../../model/name.ts'
import { boxAround, clampBoxToStage, type Point } from '../../../../renderer/graphics/geometry.ts'
import { DISC_RADIUS } from '../../../../renderer/layout/layout-constraints.ts'
import { placeTitleButton } from '../../../../renderer/layout/close-up-layout.ts'
import type { StageLayout } from '../../../../renderer/layout/layout.ts'
import { hasPowerButton } from '../../../../renderer/passes/power-button.ts'
import { useSession } from '../../../session/session-context.tsx'
import { useMediaQuery } from '../../kit/use-media.ts'
import { useT } from '../../kit/use-t.ts'
import { createPowerInput } from '../../../session/fault-inputs.ts'
import { playAction } from '../../shared/session-actions.ts'
import styles from '../Stage.module.css'
import { boxStyle } from './StageHitTargets.tsx'
import { measurePowerButton } from '../../../../renderer/layout/seat.ts'

const TOUCH_TARGET_PX = 44
/** The least distance from a member's center to its power button's target. It leaves 24 px of the member's own target uncovered (WCAG 2.5.8). */
const CLEARANCE_PX = 3

/** Returns what a member's power button does, such as "Crash n2". */
export function formatPowerAction(t: Translator, { name, status, unstarted }: MemberView): string {
  if (status !== 'down') return t('actions.crashMember', { name })
  return t(unstarted ? 'stage.startMember' : 'actions.restartMember', { name })
}

/**
 * Invisible buttons over the power buttons that the renderer draws. With `isWholeDisc`, as on a lesson's simplified stage,
 * a click anywhere on a member presses its button.
 */
export function PowerButtons({
  world,
  layout,
  isWholeDisc,
  onHover,
}: {
  readonly world: World
  readonly layout: StageLayout
  readonly isWholeDisc: boolean
  readonly onHover: (member: Name | null) => void
}) {
  const t = useT()
  const session = useSession()
  const isTouch = useMediaQuery('(pointer: coarse)')
  const button = measurePowerButton(DISC_RADIUS * layout.k)
  const drawn = 2 * button.radius + 4
  const aroundDisc = Math.min(2 * (DISC_RADIUS * layout.k + button.radius), layout.size.height)
  const side = isWholeDisc
    ? Math.max(TOUCH_TARGET_PX, aroundDisc)
    : Math.max(drawn, isTouch ? TOUCH_TARGET_PX : 24)
  // A large target grows away from the member, which has to stay a target too.
  const offset = isWholeDisc ? 0 : Math.max(side / 2 + CLEARANCE_PX, button.x + (side - drawn) / 4)
  const rowPitch = isWholeDisc ? undefined : layout.logs?.rowPitch
  const findTargetCenter = ({ x, y }: Point): Point => {
    if (rowPitch === undefined) return { x: x + offset, y: y - offset }
    // In the Logs view, it must stay clear of the row above, and of the middle of its own small disc.
    const top = y - Math.max(rowPitch / 2, button.x + 2)
    return { x: x + Math.max(offset, side / 2 + 2), y: Math.max(y - offset, top + side / 2) }
  }
  const labelOf = (member: MemberView): string => {
    const { name, status, list } = member
    if (isWholeDisc)
      return t(status === 'down' ? 'stage.startServer' : 'stage.crashServer', {
        name,
        words: list.items.map(({ key, value }) => `${key}=${value}`),
      })
    return formatPowerAction(t, member)
  }
  return (
    <div role="group" aria-label={t('stage.power')}>
      {world.members.map((member) => {
        const { name } = member
        const seat = layout.positions.get(name)
        const closeUp = layout.closeUps?.find((one) => one.member === name)
        const center = seat === undefined ? closeUp && placeTitleButton(closeUp) : findTargetCenter(seat)
        if (center === undefined || !hasPowerButton(member)) return null
        const box = boxAround(center, side, side)
        return (
          <button
            key={name}
            type="button"
            className={`${styles.target} ${rowPitch === undefined ? styles.round : ''}`}
            style={boxStyle(clampBoxToStage(box, layout.size))}
            aria-label={labelOf(member)}
            title={isWholeDisc ? undefined : labelOf(member)}
            data-member={isWholeDisc ? name : undefined}
            data-power={member.status === 'down' && !member.unstarted ? 'down' : member.role}
            onClick={() => playAction(session, () => session.act(createPowerInput(member)))}
            onPointerEnter={({ pointerType }) => onHover(pointerType === 'touch' ? null : name)}
            onPointerLeave={() => onHover(null)}
          />
        )
      })}
    </div>
  )
}
