import { Wrench } from 'lucide-react'

import { useT } from '../../i18n/use-t.ts'
import type { ArmedStageTool } from '../../session/machines/mode-events.ts'
import { isToolbarOpen } from '../../session/machines/modes.ts'
import { useApp, useUiModeSelector, useSession } from '../../session/session-context.tsx'
import type { Translator } from '../../i18n/translator.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import type { Box } from '../../scene/geometry.ts'
import type { StageSize } from '../../scene/layout-constraints.ts'
import { estimateTextWidth } from '../../scene/text-width.ts'
import { Toolbar, ToolbarButton } from '../kit/Toolbar.tsx'
import type { AppSelection } from '../../session/store/app-state.ts'
import { NARROW_STAGE_WIDTH } from './stage-breakpoints.ts'
import { createLinkCutFaults } from './stage-inputs.ts'
import styles from './Stage.module.css'
import { sendSimInputs, useToggleStageTool } from './use-tool.ts'

/**
 * The stage's fault injection buttons. They act on the selection or, if there is none, activate a tool that asks for a
 * target.
 */
export function StageFaultTools({
  world,
  selection,
  armed,
  size,
}: {
  readonly world: World
  readonly selection: AppSelection | null
  readonly armed: ArmedStageTool | null
  readonly size: StageSize
}) {
  const t = useT()
  const session = useSession()
  const open = useUiModeSelector(isToolbarOpen)
  const embed = useApp(({ view }) => view.embed !== null)
  if (size.width >= NARROW_STAGE_WIDTH) {
    return (
      <Toolbar className={styles.tools} aria-label={t('stage.tools')}>
        <FaultToolButtons world={world} selection={selection} armed={armed} />
      </Toolbar>
    )
  }
  return (
    <>
      <button
        type="button"
        className={styles.toggle}
        aria-label={t('stage.toolsOpen')}
        aria-expanded={open}
        onClick={() => session.setToolbarOpen(!open)}
      >
        <Wrench size={20} aria-hidden />
      </button>
      {embed && open && (
        <Toolbar
          className={`${styles.row} ${styles.foot}`}

          aria-label={t('stage.tools')}
          onClick={() => session.setToolbarOpen(false)}
        >
          <FaultToolButtons world={world} selection={selection} armed={armed} />
        </Toolbar>
      )}
    </>
  )
}

/** Returns the boxes that the tool buttons occupy, so that the scene layout can avoid them. */
export function faultToolButtonBoxes(
  size: StageSize,
  t: Translator,
  corner: number,
  touch: boolean,
): readonly Box[] {
  if (size.width < NARROW_STAGE_WIDTH) return [{ x: size.width - 52, y: 4, width: 48, height: 48 }]
  const labels = [
    t('stage.crash'),
    t('stage.pause'),
    t('stage.cutLink'),
    t('stage.partition'),
    t('stage.heal'),
  ]
  // Buttons are taller on touch screens.
  const height = touch ? 46 : 34
  const width = labels.reduce((sum, label) => sum + estimateTextWidth(label, 14, 560) + 25, 0)
  return corner > 0
    ? [
        { x: 12, y: 10, width, height },
        { x: size.width - corner - 12, y: 10, width: corner, height: 34 },
      ]
    : [{ x: size.width - width - 12, y: 10, width, height }]
}

export function FaultToolButtons({
  world,
  selection,
  armed,
}: {
  readonly world: World
  readonly selection: AppSelection | null
  readonly armed: ArmedStageTool | null
}) {
  const t = useT()
  const session = useSession()
  const arm = useToggleStageTool(armed)
  const member =
    selection?.kind === 'member' ? world.members.find((one) => one.name === selection.member) : undefined
  const hasNetworkFault = world.links.groups !== null || world.links.cuts.length > 0
  const cut = (): void => {
    if (selection?.kind === 'link') void sendSimInputs(session, createLinkCutFaults(selection.a, selection.b))
    else arm({ kind: 'cut', from: member?.name ?? null })
  }
  return (
    <>
      {/* Heal comes first, so that the right-aligned buttons after it do not shift when it appears or disappears. */}
      {hasNetworkFault && (
        <ToolbarButton
          className={styles.tool}
          onClick={({ currentTarget }) => {
            // The button is about to disappear, so move keyboard focus to the next tool.
            if (currentTarget.matches(':focus-visible'))
              (currentTarget.nextElementSibling as HTMLElement | null)?.focus()
            void session.act({ kind: 'heal' })
          }}
        >
          {t('stage.heal')}
        </ToolbarButton>
      )}
      {member === undefined && <ArmButtons armed={armed} />}
      <ToolbarButton className={styles.tool} aria-pressed={armed?.kind === 'cut'} onClick={cut}>
        {t('stage.cutLink')}
      </ToolbarButton>
      <ToolbarButton
        className={styles.tool}
        aria-pressed={armed?.kind === 'partition'}
        onClick={() => arm({ kind: 'partition', side: [] })}
      >
        {t('stage.partition')}
      </ToolbarButton>
    </>
  )
}

/** The Crash and Pause tool buttons. A selected member has these actions in its own toolbar instead. */
function ArmButtons({ armed }: { readonly armed: ArmedStageTool | null }) {
  const t = useT()
  const arm = useToggleStageTool(armed)
  return (['crash', 'pause'] as const).map((kind) => (
    <ToolbarButton
      key={kind}

      className={styles.tool}
      aria-pressed={armed?.kind === kind}
      onClick={() => arm({ kind })}
    >
      {t(`stage.${kind}`)}
    </ToolbarButton>
  ))
}
