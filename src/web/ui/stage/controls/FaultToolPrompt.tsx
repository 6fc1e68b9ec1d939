import type { Translator } from '../../../../i18n/translator.ts'
import { useT } from '../../kit/use-t.ts'
import type { ArmedStageTool } from '../../../session/modes/mode-events.ts'
import { useSession, useUiModeSelector, useCoarseWorld } from '../../../session/session-context.tsx'
import type { World } from '../../../../model/frames/world.ts'
import styles from '../Stage.module.css'
import { applyPickedPartition } from './fault-tools.ts'
import { selectArmedTool } from '../../../session/modes/modes.ts'

/**
 * Prompts for the input that the active tool needs, such as which member to crash. Escape or Cancel deactivates the
 * tool.
 */
export function FaultToolPrompt({
  world,
  armed,
  placement,
}: {
  readonly world: World
  readonly armed: ArmedStageTool
  readonly placement: 'armed' | 'docked' | 'hint'
}) {
  const t = useT()
  const session = useSession()
  return (
    <div className={styles[placement]} data-keeps-enter>
      <span role="status">{promptText(armed, world, t)}</span>
      {armed.kind === 'partition' && armed.side.length > 0 && (
        <button
          type="button"
          className={`${styles.act} ${styles.solid}`}
          onClick={() => applyPickedPartition(session, world, armed)}
        >
          {/* Use the same label as the Isolate action in the member's toolbar. */}
          {armed.side.length === 1 ? t('stage.isolateOf', { member: armed.side.join() }) : t('stage.draw')}
        </button>
      )}
      <button type="button" className={styles.act} onClick={() => session.armTool(null)}>
        {t('stage.cancel')}
      </button>
    </div>
  )
}

function promptText(armed: ArmedStageTool, world: World, t: Translator): string {
  switch (armed.kind) {
    case 'crash':
      return t('stage.whichCrash')
    case 'remove':
      return t('stage.whichRemove')
    case 'pause':
      return t('stage.whichPause')
    case 'slow-disk':
      return t('stage.whichSlowDisk')
    case 'cut':
      return armed.from === null ? t('stage.cutFrom') : t('stage.cutTo', { from: armed.from })
    case 'partition': {
      if (armed.side.length === 0) return t('stage.pickSide')
      const rest = world.members.map((member) => member.name).filter((name) => !armed.side.includes(name))
      return t('stage.pickedSide', { side: armed.side.join(' '), rest: rest.join(' ') })
    }
  }
}

/** Shows the active tool's prompt in place of the caption. Renders nothing when no tool is active. */
export function CaptionAreaToolPrompt() {
  const world = useCoarseWorld()
  const armed = useUiModeSelector(selectArmedTool)
  return world === null || armed === null ? null : (
    <FaultToolPrompt world={world} armed={armed} placement="hint" />
  )
}
