import { useT } from '../../i18n/use-t.ts'
import { isToolbarOpen, selectArmedTool } from '../../session/machines/modes.ts'
import {
  useApp,
  useUiModeSelector,
  useSession,
  useWorldWithoutTimers,
} from '../../session/session-context.tsx'
import type { SelectableStageItem } from '../../scene/selection.ts'
import type { AppSelection } from '../../session/store/app-state.ts'
import { HANDHELD_MEDIA_QUERY, useMediaQuery } from '../kit/use-media.ts'
import { Toolbar } from '../kit/Toolbar.tsx'
import { FaultToolPrompt } from './FaultToolPrompt.tsx'
import { LazyClientForm, LazyDockedSelectionToolbar } from './lazy-controls.ts'
import styles from './Stage.module.css'
import { FaultToolButtons } from './StageTools.tsx'

/**
 * Holds the controls that must not cover a member: the client form, the selection toolbar or the tool prompt. It sits
 * under the stage. On a phone, the layout puts it on top of the bottom sheet so that nothing shifts.
 */
export function StageFooter({ docked }: { readonly docked: boolean }) {
  const t = useT()
  const session = useSession()
  const world = useWorldWithoutTimers()
  const [selection, embed] = useApp(({ view }) => [view.selection, view.embed])
  const armed = useUiModeSelector(selectArmedTool)
  const tools = useUiModeSelector(isToolbarOpen)
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  const locked = embed?.lock === 'act' || embed?.lock === 'all'
  const target = selectionToStageItem(selection)
  if (world === null) return null
  // On a phone, the layout shows the form in place of the panel.
  if (target?.kind === 'client') return isHandheld && embed === null ? null : <LazyClientForm />
  if (locked || !docked) return null
  // In other layouts, the prompt replaces the caption.
  if (armed !== null)
    return isHandheld || embed !== null ? (
      <FaultToolPrompt world={world} armed={armed} placement="docked" />
    ) : null
  if (tools && isHandheld) {
    return (
      <Toolbar
        className={styles.docked}

        aria-label={t('stage.tools')}
        onClick={() => session.setToolbarOpen(false)}
      >
        <FaultToolButtons world={world} selection={selection} armed={armed} />
      </Toolbar>
    )
  }
  return target === null ? null : (
    <LazyDockedSelectionToolbar key={JSON.stringify(target)} world={world} target={target} />
  )
}

/** Returns whether the stage footer has anything to show, so that the layout can make room for it. */
export function useHasStageFooter(): boolean {
  const target = useApp(({ view }) => selectionToStageItem(view.selection))
  const hasTools = useUiModeSelector((now) => now.value.tool !== 'away')
  return hasTools || (target !== null && target.kind !== 'client')
}

/** Returns the selection if it is something drawn on the stage, or else null. */
export function selectionToStageItem(selection: AppSelection | null): SelectableStageItem | null {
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
