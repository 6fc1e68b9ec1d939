import type { World } from '../../../../model/frames/world.ts'
import { boxAround, clampBoxToStage } from '../../../../renderer/graphics/geometry.ts'
import { DISC_RADIUS } from '../../../../renderer/layout/layout-constraints.ts'
import type { StageLayout } from '../../../../renderer/layout/layout.ts'
import { hasPowerButton } from '../../../../renderer/passes/power-button.ts'
import { createPowerInput } from '../../../session/fault-inputs.ts'
import { useSession } from '../../../session/session-context.tsx'
import { Menu, MenuItem } from '../../kit/Menu.tsx'
import { useT } from '../../kit/use-t.ts'
import { playAction } from '../../shared/session-actions.ts'
import styles from '../Stage.module.css'
import { formatPowerAction } from './PowerButtons.tsx'
import { boxStyle, memberRoleLabel } from './StageHitTargets.tsx'

/** The members of a simplified exercise. A click shows a member's actions, as in any exercise, but here there is only one. */
export function MemberMenus({ world, layout }: { readonly world: World; readonly layout: StageLayout }) {
  const t = useT()
  const session = useSession()
  const width = Math.max(44, 2 * DISC_RADIUS * layout.k)
  const height = Math.min(width, layout.logs?.rowPitch ?? width)
  return (
    <div role="group" aria-label={t('stage.members')}>
      {world.members.filter(hasPowerButton).map((member) => {
        const { name, list } = member
        const seat = layout.positions.get(name)
        if (seat === undefined) return null
        const keys = list.items.map(({ key, value }) => `${key}=${value}`)
        const trigger = (
          <button
            type="button"
            className={`${styles.target} ${styles.round}`}
            style={boxStyle(clampBoxToStage(boxAround(seat, width, height), layout.size))}
            aria-label={[name, memberRoleLabel(t, member), ...keys].join(', ')}
            data-member={name}
          />
        )
        return (
          <Menu key={name} align="start" trigger={trigger}>
            <MenuItem onSelect={() => playAction(session, () => session.act(createPowerInput(member)))}>
              {formatPowerAction(t, member)}
            </MenuItem>
          </Menu>
        )
      })}
    </div>
  )
}
