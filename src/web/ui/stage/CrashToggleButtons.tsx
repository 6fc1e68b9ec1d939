import { useT } from '../kit/use-t.ts'
import type { MemberView, World } from '../../../model/frames/world.ts'
import { boxAround, clampBoxToStage } from '../../../renderer/shared/geometry.ts'
import type { StageLayout } from '../../../renderer/ring/layout/layout.ts'
import { selectTourPrompt } from '../../session/player/step-machine.ts'
import { useApp, useSession, useStepSelector, useIsInTour } from '../../session/session-context.tsx'
import styles from './Stage.module.css'

/**
 * Makes each member on the simplified stage a button: one click crashes it, and the next restarts it. In the tour, only the
 * leader is one, while the tour asks to crash it.
 */
export function CrashToggleButtons({
  world,
  layout,
}: {
  readonly world: World
  readonly layout: StageLayout
}) {
  const t = useT()
  const isInTour = useIsInTour()
  const asksForCrash = useStepSelector(selectTourPrompt) === 'crash'
  const members = world.members.filter(
    ({ name }) => !isInTour || (asksForCrash && name === world.cluster.leader),
  )
  return (
    <div role="group" aria-label={t('stage.servers')}>
      {members.map((member) => (
        <CrashToggleButton key={member.name} member={member} layout={layout} />
      ))}
    </div>
  )
}

function CrashToggleButton({
  member,
  layout,
}: {
  readonly member: MemberView
  readonly layout: StageLayout
}) {
  const t = useT()
  const session = useSession()
  const isReducedMotion = useApp(({ view }) => view.motion === 'reduced')
  const { name, status, list } = member
  const spot = layout.positions.get(name)
  if (spot === undefined) return null
  const wide = Math.max(44, 148 * layout.k)
  const { x, y, width, height } = clampBoxToStage(boxAround(spot, wide, wide), layout.size)
  const words = list.items.map(({ key }) => key)
  const down = status === 'down'
  return (
    <button
      type="button"
      className={`${styles.target} ${styles.round}`}
      style={{ left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` }}
      aria-label={t(down ? 'stage.startServer' : 'stage.crashServer', { name, words })}
      data-member={name}
      onClick={() => {
        if (session.tour.getState().isActive) return void session.answerTour()
        if (!isReducedMotion) session.play()
        void session.act({ kind: down ? 'restart' : 'crash', member: name })
      }}
      onPointerEnter={() => session.hover({ kind: 'member', member: name })}
      onPointerLeave={() => session.hover(null)}
      onFocus={() => session.hover({ kind: 'member', member: name })}
      onBlur={() => session.hover(null)}
    />
  )
}
