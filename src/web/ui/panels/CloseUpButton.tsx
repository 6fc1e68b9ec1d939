import { ZoomIn } from 'lucide-react'

import type { CloseUp } from '../../../model/frames/storage.ts'
import { useT } from '../kit/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'

/** Shows a member's close-up on the stage. A second press returns to the cluster, because not every page has view tabs. */
export function CloseUpButton({ member, focus }: { readonly member: string; readonly focus: CloseUp }) {
  const t = useT('panel')
  const session = useSession()
  const isShown = useApp(({ view }) => view.inside === member && view.focus === focus)
  const toggle = (): void => {
    const { selection } = session.store.getState().view
    session.lookInside(isShown ? null : member, focus)
    // Switching clears the selection, but the panel should keep showing its key or record.
    if (selection?.kind === 'key' || selection?.kind === 'file') session.select(selection)
  }
  return (
    <button
      type="button"
      className={`${controls.button} ${isShown ? controls.solid : ''}`}
      aria-pressed={isShown}
      aria-label={t(`showCloseUp ${focus}`)}
      title={t(`showCloseUp ${focus}`)}
      onClick={toggle}
    >
      <ZoomIn size={16} aria-hidden />
      {t(`closeUp ${focus}`)}
    </button>
  )
}
