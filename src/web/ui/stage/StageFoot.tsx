import { useT } from '../../i18n/use-t.ts'
import { areToolsOffered, armedTool } from '../../session/machines/modes.ts'
import { useApp, useMode, useSession, useStillWorld } from '../../session/session-context.tsx'
import type { StageTarget } from '../../scene/selection.ts'
import type { Selection } from '../../session/store/app-state.ts'
import { HAND, useMedia } from '../kit/use-media.ts'
import { ArmedBar } from './ArmedBar.tsx'
import { ClientForm, DockedRow } from './late-parts.ts'
import styles from './Stage.module.css'
import { ToolButtons } from './StageTools.tsx'

/**
 * What stands apart from the picture, and never over a member: a form, the row of a selection, an armed tool's question.
 * Under the picture, which makes room for it; in one hand the shell puts it on top of the sheet, and nothing moves.
 */
export function StageFoot({ docked }: { readonly docked: boolean }) {
  const t = useT()
  const session = useSession()
  const world = useStillWorld()
  const [selection, embed] = useApp(({ view }) => [view.selection, view.embed])
  const armed = useMode(armedTool)
  const tools = useMode(areToolsOffered)
  const hand = useMedia(HAND)
  const locked = embed?.lock === 'act' || embed?.lock === 'all'
  const target = stageTarget(selection)
  if (world === null) return null
  // On a phone the shell gives the form the lens's place.
  if (target?.kind === 'client') return hand && embed === null ? null : <ClientForm />
  if (locked || !docked) return null
  // Elsewhere the narration's place asks.
  if (armed !== null)
    return hand || embed !== null ? <ArmedBar world={world} armed={armed} place="docked" /> : null
  if (tools && hand) {
    return (
      <div
        className={styles.docked}
        role="toolbar"
        aria-label={t('stage.tools')}
        onClick={() => session.offerTools(false)}
      >
        <ToolButtons world={world} selection={selection} armed={armed} />
      </div>
    )
  }
  return target === null ? null : <DockedRow key={JSON.stringify(target)} world={world} target={target} />
}

/** Whether there is something for it to show, for whoever makes room. */
export function useHasStageFoot(): boolean {
  const target = useApp(({ view }) => stageTarget(view.selection))
  const hasTools = useMode((now) => now.value.tool !== 'away')
  return hasTools || (target !== null && target.kind !== 'client')
}

/** What of the page's selection stands on the stage. */
export function stageTarget(selection: Selection | null): StageTarget | null {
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
