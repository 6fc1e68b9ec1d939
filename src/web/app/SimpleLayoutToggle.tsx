import { ListMinus, PanelsTopLeft } from 'lucide-react'

import { useT } from '../ui/kit/use-t.ts'
import { useApp, useSession } from '../session/session-context.tsx'
import { writeBrowserStorage } from '../session/store/browser-storage.ts'
import kit from '../ui/kit/controls.module.css'
import styles from './Header.module.css'
import { useSupportsSimpleLayout } from './story-layers.ts'

/**
 * Toggles introductory lessons between the simplified and the full layout. The choice applies to all of them and
 * persists across visits.
 */
export function SimpleLayoutToggle({ phone }: { readonly phone: boolean }) {
  const t = useT()
  const session = useSession()
  const isSimple = useApp(({ view }) => view.simplifiesLessons)
  if (!useSupportsSimpleLayout()) return null
  const Icon = isSimple ? PanelsTopLeft : ListMinus
  const label = t(isSimple ? 'shell.showAll' : 'shell.showLess')
  return (
    <button
      className={kit.quiet}
      type="button"
      aria-keyshortcuts="e"
      aria-label={label}
      title={`${label} ( E )`}
      onClick={() => {
        writeBrowserStorage('lessons', isSimple ? 'all' : 'simple')
        session.setView({ simplifiesLessons: !isSimple })
      }}
    >
      <Icon size={17} strokeWidth={1.8} aria-hidden />
      {!phone && <span className={isSimple ? undefined : styles.optionalLabel}>{label}</span>}
    </button>
  )
}
