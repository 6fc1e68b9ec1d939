import { ListMinus, PanelsTopLeft } from 'lucide-react'

import { useT } from '../i18n/use-t.ts'
import { useApp, useSession } from '../session/session-context.tsx'
import { remember } from '../session/store/stored.ts'
import kit from '../ui/kit/controls.module.css'
import styles from './Header.module.css'
import { useMayBeCalm } from './story-signs.ts'

/** In the first lessons: all of the page at the same moment, and back. It holds for all of them, and for the next visit. */
export function CalmSwitch({ phone }: { readonly phone: boolean }) {
  const t = useT()
  const session = useSession()
  const isCalm = useApp(({ view }) => view.plainLessons)
  if (!useMayBeCalm()) return null
  const Icon = isCalm ? PanelsTopLeft : ListMinus
  const words = t(isCalm ? 'shell.showAll' : 'shell.showLess')
  return (
    <button
      className={kit.quiet}
      type="button"
      aria-keyshortcuts="e"
      aria-label={words}
      title={`${words} ( E )`}
      onClick={() => {
        remember('lessons', isCalm ? 'all' : 'calm')
        session.show({ plainLessons: !isCalm })
      }}
    >
      <Icon size={17} strokeWidth={1.8} aria-hidden />
      {!phone && <span className={isCalm ? undefined : styles.spare}>{words}</span>}
    </button>
  )
}
