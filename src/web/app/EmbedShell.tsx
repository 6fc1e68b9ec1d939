import { ExternalLink } from 'lucide-react'

import { useT } from '../i18n/use-t.ts'
import { useApp, useSession, useStory } from '../session/session-context.tsx'
import type { EmbedSettings } from '../session/store/app-state.ts'
import kit from '../ui/kit/controls.module.css'
import { useWhy } from '../ui/kit/why-context.tsx'
import { Lenses } from '../ui/panels/Lenses.tsx'
import { Deck } from '../ui/timeline/Deck.tsx'
import { Tape } from './tape.ts'
import { Transport } from '../ui/timeline/Transport.tsx'
import { WhyCard } from '../ui/explain/why-cards.tsx'
import styles from './EmbedShell.module.css'
import { Notices } from './Notices.tsx'
import { StageBody } from './StageBody.tsx'
import { useFewSigns } from './use-few-signs.ts'
import { useKeys } from './use-keys.ts'
import { wholeAddress } from './whole-address.ts'
import { kindOfStory, Words } from './Words.tsx'

/** The picture in somebody's page: no chrome, only the parts that its address names. */
export function EmbedShell({ embed }: { readonly embed: EmbedSettings }) {
  const t = useT()
  const session = useSession()
  const shown = useApp((state) => state.moment !== null)
  const tape = embed.parts.includes('tape')
  const lens = embed.parts.some((part) => part !== 'tape' && part !== 'narration')
  const why = useWhy()
  // Its sentences have a way on of their own.
  const isWalked = useStory(kindOfStory) === 'story' && embed.parts.includes('narration')
  useKeys(() => undefined)
  useFewSigns(embed)
  const address = (): string => wholeAddress(session.link(), session.store.getState().view)
  return (
    <div className={styles.frame}>
      <div className={`${styles.embed} ${lens ? styles.withLens : ''}`}>
        {/* The keyboard meets the way on before all that the picture has to press. */}
        {embed.parts.includes('narration') ? (
          <div className={styles.narration}>
            <Words armed={false} />
          </div>
        ) : (
          <div className={styles.notices}>
            <Notices />
          </div>
        )}
        <main className={styles.stage} aria-label={t('shell.stage')}>
          <h1 className={kit.unseen}>etcdscope</h1>
          <StageBody />
          {embed.controls !== 'none' && (
            <a
              className={`${kit.button} ${styles.open}`}
              href="./"
              target="_blank"
              rel="noopener"
              onPointerDown={(event) => (event.currentTarget.href = address())}
              onFocus={(event) => (event.currentTarget.href = address())}
            >
              <span>{t('shell.openWhole')}</span>
              <ExternalLink size={17} aria-hidden />
            </a>
          )}
        </main>
        {why.target !== null && (
          <div className={styles.answer}>
            <WhyCard />
          </div>
        )}
        {lens && (
          <aside className={styles.lens} aria-label={t('shell.lens')}>
            {shown && <Lenses />}
          </aside>
        )}
        {(tape || embed.controls === 'full' || (embed.controls === 'play' && !isWalked)) && (
          <footer
            className={`${styles.time} ${embed.controls === 'full' ? styles.full : ''} ${tape ? '' : styles.keys}`}
            aria-label={t('shell.tape')}
          >
            {embed.controls === 'play' && <Keys />}
            {embed.controls === 'full' && (
              <div className={styles.deck}>
                <Deck />
              </div>
            )}
            {tape && (
              <div className={styles.tape}>
                <Tape />
              </div>
            )}
          </footer>
        )}
      </div>
    </div>
  )
}

/** Enough for a picture in a paragraph. */
function Keys() {
  const t = useT()
  return (
    <div className={styles.transport} role="group" aria-label={t('tape.deck')}>
      <Transport />
    </div>
  )
}
