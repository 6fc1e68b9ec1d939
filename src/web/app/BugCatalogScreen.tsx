import { useEffect } from 'react'

import { useT } from '../i18n/use-t.ts'
import { useGuide } from '../i18n/story-texts.ts'
import { useApp, useSession } from '../session/session-context.tsx'
import { BUG_CATALOG_PAGE } from '../../model/story/source.ts'
import kit from '../ui/kit/controls.module.css'
import { useRetainedState } from '../ui/kit/use-retained-state.ts'
import { BugCatalog } from '../ui/bug-catalog/BugCatalog.tsx'
import { parseReleaseInput } from '../ui/bug-catalog/parse-release-input.ts'
import header from './Header.module.css'
import { LanguageSwitch } from './LanguageSwitch.tsx'
import { Logo } from './Logo.tsx'
import styles from './BugCatalogScreen.module.css'
import { PLAYGROUND_ROUTE } from '../session/route.ts'
import type { EtcdRelease } from '../../model/releases/release-name.ts'

/** Full-page catalog of real etcd bugs. The URL includes the release the user typed, so the result can be shared. */
export function BugCatalogScreen({ release }: { readonly release: EtcdRelease | null }) {
  const t = useT('guide')
  const session = useSession()
  const guide = useGuide(t.lang)
  const isEmbedded = useApp(({ view }) => view.embed !== null)
  // The field keeps text that is not a release yet, and its value between visits.
  const [text, setText] = useRetainedState('my release', '')
  const typed = release === null || release === releaseIn(text) ? text : release
  useEffect(() => session.navigate({ page: 'bugs', release: releaseIn(typed) }), [session, typed])
  const onType = (next: string): void => {
    setText(next)
    session.navigate({ page: 'bugs', release: releaseIn(next) })
  }
  const toGuide = (): void => {
    session.navigate(PLAYGROUND_ROUTE)
    session.setView({ panel: 'guide' })
  }
  return (
    <div className={styles.screen}>
      {!isEmbedded && (
        <header className={header.header}>
          <h1 className={header.name}>
            <Logo />
            <span>etcdscope</span>
          </h1>
          <nav className={styles.breadcrumb}>
            <button type="button" className={kit.quiet} onClick={toGuide}>
              {t('guide')}
            </button>
            <span>/</span>
            <b>{guide?.cards.get(BUG_CATALOG_PAGE)?.title}</b>
          </nav>
          <div className={header.tools}>
            <LanguageSwitch />
          </div>
        </header>
      )}
      <main className={styles.page}>
        {guide !== null && <BugCatalog guide={guide} releaseText={typed} onReleaseTextChange={onType} />}
      </main>
    </div>
  )
}

/** Returns the release that the text names, or null if it names none. */
function releaseIn(text: string): EtcdRelease | null {
  const release = parseReleaseInput(text)
  return release.ok ? release.value : null
}
