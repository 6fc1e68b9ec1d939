import { useT } from '../../i18n/use-t.ts'
import { isToolbarOpen, selectArmedTool } from '../../session/machines/modes.ts'
import { useApp, useMode, useSession, useWorldWithoutTimers } from '../../session/session-context.tsx'
import type { StageTarget } from '../../scene/selection.ts'
import type { AppSelection } from '../../session/store/app-state.ts'
import { HANDHELD_QUERY, useMediaQuery } from '../kit/use-media.ts'
import { Toolbar } from '../kit/Toolbar.tsx'
import { ToolPrompt } from './ToolPrompt.tsx'
import { ClientForm, DockedSelectionToolbar } from './lazy-controls.ts'
import styles from './Stage.module.css'
import { ToolButtons } from './StageTools.tsx'

/**
 * Holds the controls that must not cover a member: the client form, the selection toolbar or the tool prompt. It sits
 * under the stage. On a phone, the layout puts it on top of the bottom sheet so that nothing shifts.
 */
export function StageFooter({ docked }: { readonly docked: boolean }) {
  const t = useT()
  const session = useSession()
  const world = useWorldWithoutTimers()
  const [selection, embed] = useApp(({ view }) => [view.selection, view.embed])
  const armed = useMode(selectArmedTool)
  const tools = useMode(isToolbarOpen)
  const isHandheld = useMediaQuery(HANDHELD_QUERY)
  const locked = embed?.lock === 'act' || embed?.lock === 'all'
  const target = toStageTarget(selection)
  if (world === null) return null
  // On a phone, the layout shows the form in place of the panel.
  if (target?.kind === 'client') return isHandheld && embed === null ? null : <ClientForm />
  if (locked || !docked) return null
  // In other layouts, the prompt replaces the caption.
  if (armed !== null)
    return isHandheld || embed !== null ? <ToolPrompt world={world} armed={armed} placement="docked" /> : null
  if (tools && isHandheld) {
    return (
      <Toolbar
        className={styles.docked}

        aria-label={t('stage.tools')}
        onClick={() => session.setToolbarOpen(false)}
      >
        <ToolButtons world={world} selection={selection} armed={armed} />
      </Toolbar>
    )
  }
  return target === null ? null : (
    <DockedSelectionToolbar key={JSON.stringify(target)} world={world} target={target} />
  )
}

/** Returns whether the stage footer has anything to show, so that the layout can make room for it. */
export function useHasStageFooter(): boolean {
  const target = useApp(({ view }) => toStageTarget(view.selection))
  const hasTools = useMode((now) => now.value.tool !== 'away')
  return hasTools || (target !== null && target.kind !== 'client')
}

/** Returns the selection if it is something drawn on the stage, or else null. */
export function toStageTarget(selection: AppSelection | null): StageTarget | null {
  switch (selection?.kind) {
    case undefined:
    case 'entry':
    case 'event':
    case 'file':
    case 'key':
      return null
    default:
      return selection
  }
}
