import { ZoomIn } from 'lucide-react'

import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import controls from '../../kit/controls.module.css'

/** Shows a member's WAL on the stage. A second press returns to the cluster, because not every page has view tabs. */
export function WalViewButton({ member }: { readonly member: string }) {
  const t = useT('panel')
  const session = useSession()
  const isShown = useApp(({ view }) => view.stage.member === member && view.stage.kind === 'wal')
  const toggle = (): void => {
    const { selection } = session.store.getState().view
    session.lookInside(isShown ? null : member, 'wal')
    // Switching clears the selection, but the panel should keep showing its record.
    if (selection?.kind === 'file') session.select(selection)
  }
  return (
    <button
      type="button"
      className={`${controls.button} ${isShown ? controls.solid : ''}`}
      aria-pressed={isShown}
      aria-label={t('showWal')}
      title={t('showWal')}
      onClick={toggle}
    >
      <ZoomIn size={16} aria-hidden />
      WAL
    </button>
  )
}
