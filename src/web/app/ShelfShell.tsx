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
import { write } from './story-address.ts'

/** The bugs that etcd really had, as a page of its own. Its address has the reader's release, for whoever is to decide. */
export function ShelfShell() {
  const t = useT(GUIDE)
  const session = useSession()
  const guide = useGuide(t.lang)
  const isFramed = useApp(({ view }) => view.embed !== null)
  const [typed, keep] = useKept('my release', /[#&]release=([\d.]+)/.exec(location.hash)?.[1] ?? '')
  const type = (text: string): void => {
    keep(text)
    const release = typedRelease(text)
    if (!isFramed) write('replaceState', `#scene=${SHELF}${release.ok ? `&release=${release.value}` : ''}`)
  }
  const toGuide = (): void => {
    session.story.send({ type: 'LEAVE' })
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
