import { PanelsTopLeft } from 'lucide-react'

import { useT } from '../i18n/use-t.ts'
import { useApp, useSession } from '../session/session-context.tsx'
import kit from '../ui/kit/controls.module.css'
import { showAll } from '../ui/tour/show-all.ts'
import { WaysOn } from '../ui/tour/WaysOn.tsx'
import { LanguageSwitch } from './LanguageSwitch.tsx'
import { Logo } from './Logo.tsx'
import styles from './Header.module.css'

/** On a first visit: the name of the house, the way to the lessons, and to all that is in it. */
export function OpeningHeader() {
  const t = useT()
  const session = useSession()
  const ready = useApp(({ moment }) => moment !== null)
  return (
    <header className={`${styles.header} ${styles.first}`}>
      <h1 className={styles.name} aria-label="etcdscope">
        <Logo />
        <span>etcdscope</span>
      </h1>
      <div className={styles.tools}>
        <WaysOn className={kit.quiet} />
        <LanguageSwitch />
        <button
          className={kit.quiet}
          type="button"
          aria-keyshortcuts="e"
          title={`${t('shell.showAllHint')} ( E )`}
          disabled={!ready}
          onClick={() => showAll(session)}
        >
          <PanelsTopLeft size={17} strokeWidth={1.8} aria-hidden />
          {t('shell.showAll')}
        </button>
      </div>
    </header>
  )
}
