import { useEffect } from 'react'

import { useT } from '../i18n/use-t.ts'
import { useGuide } from '../i18n/story-texts.ts'
import { useApp, useSession } from '../session/session-context.tsx'
import { SHELF } from '../../model/story/source.ts'
import kit from '../ui/kit/controls.module.css'
import { GUIDE } from '../ui/kit/guide-texts.ts'
import { useKept } from '../ui/kit/use-kept.ts'
import { Shelf } from '../ui/bug-catalog/Shelf.tsx'
import { typedRelease } from '../ui/bug-catalog/typed-release.ts'
import header from './Header.module.css'
import { LanguageSwitch } from './LanguageSwitch.tsx'
import { Logo } from './Logo.tsx'
import styles from './ShelfShell.module.css'
import { PLAYGROUND } from '../session/route.ts'
import type { Release } from '../../model/releases/release-name.ts'

/** The bugs that etcd really had, as a page of its own. Its address has the reader's release, for whoever is to decide. */
export function ShelfShell({ release }: { readonly release: Release | null }) {
  const t = useT(GUIDE)
  const session = useSession()
  const guide = useGuide(t.lang)
  const isFramed = useApp(({ view }) => view.embed !== null)
  // The field keeps text that is not a release yet, and its value between visits.
  const [text, setText] = useKept('my release', '')
  const typed = release === null || release === releaseIn(text) ? text : release
  useEffect(() => session.navigate({ page: 'bugs', release: releaseIn(typed) }), [session, typed])
  const type = (next: string): void => {
    setText(next)
    session.navigate({ page: 'bugs', release: releaseIn(next) })
  }
  const toGuide = (): void => {
    session.navigate(PLAYGROUND)
    session.show({ lens: 'guide' })
  }
  return (
    <div className={styles.shelf}>
      {!isFramed && (
        <header className={header.header}>
          <h1 className={header.name}>
            <Logo />
            <span>etcdscope</span>
          </h1>
          <nav className={styles.way}>
            <button type="button" className={kit.quiet} onClick={toGuide}>
              {t('guide')}
            </button>
            <span>/</span>
            <b>{guide?.cards.get(SHELF)?.title}</b>
          </nav>
          <div className={header.tools}>
            <LanguageSwitch />
          </div>
        </header>
      )}
      <main className={styles.page}>
        {guide !== null && <Shelf guide={guide} typed={typed} onType={type} />}
      </main>
    </div>
  )
}

/** Returns the release that the text names, or null if it names none. */
function releaseIn(text: string): Release | null {
  const release = typedRelease(text)
  return release.ok ? release.value : null
}
