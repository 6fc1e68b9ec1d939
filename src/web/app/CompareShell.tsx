import { useState, type ReactNode } from 'react'

import { duration } from '../i18n/part.ts'
import { useT } from '../i18n/use-t.ts'
import type { TwoRuns } from '../../model/claims/two-runs.ts'
import { SessionProvider, useApp, useSession } from '../session/session-context.tsx'
import { recordingWith, type SettingChange } from '../../model/recording/setting-change.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import type { Recording } from '../../model/recording/recording.ts'
import styles from '../ui/compare/Compare.module.css'
import { Choices } from '../ui/compare/Choices.tsx'
import { RuleStory } from '../ui/compare/RuleStory.tsx'
import { Figures } from '../ui/compare/Figures.tsx'
import { settingWords } from '../ui/compare/setting-words.ts'
import { TwoLines } from '../ui/compare/TwoLines.tsx'
import { useSecondRun } from '../ui/compare/use-second-run.ts'
import { AGAIN } from '../ui/kit/compare-texts.ts'
import controls from '../ui/kit/controls.module.css'
import { useWorkerQuery } from '../ui/kit/use-worker-query.ts'
import { useWhy, WhyProvider } from '../ui/kit/why-context.tsx'
import { Narration } from '../ui/captions/Narration.tsx'
import { Clock } from '../ui/timeline/Deck.tsx'
import { Transport } from '../ui/timeline/Transport.tsx'
import { WhyCard } from '../ui/explain/why-cards.tsx'
import { Header } from './Header.tsx'
import { HelpDialog } from './help.ts'
import { Notices } from './Notices.tsx'
import { StageBody } from './StageBody.tsx'
import { useKeys } from './use-keys.ts'
import { PLAYGROUND } from '../session/route.ts'

/** A run, and beside it the same one with one thing changed, at the same time. */
export function CompareShell({ change }: { readonly change: SettingChange }) {
  const t = useT(AGAIN)
  const session = useSession()
  const [help, setHelp] = useState(false)
  useKeys(() => setHelp(true))
  const own = useApp(({ run }) => run.recording?.config ?? null)
  const { session: second, recording, problem } = useSecondRun((run) => recordingWith(run, change))
  const runs = useComparison(recording)
  const parting = runs?.parting?.at ?? null
  const close = (): void => session.navigate(PLAYGROUND)
  const keep = (): void => {
    if (recording === null) return
    close()
    void session.load(recording, { at: session.playhead(), seq: 0 })
  }
  return (
    <div className={styles.again}>
      <Header onHelp={() => setHelp(true)} />
      <aside className={styles.panel}>
        <h2>{t('title')}</h2>
        <p>{t('same')}</p>
        <Choices chosen={change} />
        {recording !== null && own !== null && <RuleStory with={own} without={recording.config} />}
        {problem !== null && (
          <p role="alert">
            {t('noRun')} {problem}
          </p>
        )}
        {runs !== null && <Figures runs={runs} />}
        <div className={styles.ends}>
          <button type="button" className={controls.button} title={t('keepHint')} onClick={keep}>
            {t('keep')}
          </button>
          <button type="button" className={controls.button} onClick={close}>
            {t('close')}
          </button>
        </div>
      </aside>
      <Half letter="A" config={own} change={change}>
        <Notices>
          <Narration />
        </Notices>
      </Half>
      {second !== null && (
        <SessionProvider session={second}>
          <WhyProvider>
            <Half letter="B" config={recording?.config ?? null} change={change}>
              <Narration />
            </Half>
          </WhyProvider>
        </SessionProvider>
      )}
      <footer className={styles.time}>
        <Transport />
        <Clock />
        {second !== null && <TwoLines second={second} parting={parting} />}
        <button
          type="button"
          className={controls.button}
          disabled={parting === null}
          title={parting === null ? t('alike') : duration(parting, t.lang)}
          onClick={() => {
            session.pause()
            if (parting !== null) void session.seek({ at: parting, seq: Number.MAX_SAFE_INTEGER })
          }}
        >
          {t('goThere')}
        </button>
      </footer>
      {help && <HelpDialog onClose={() => setHelp(false)} />}
    </div>
  )
}

/** One of the two: its letter, what is different in it, its picture and its words. */
function Half({
  letter,
  config,
  change,
  children,
}: {
  readonly letter: 'A' | 'B'
  readonly config: ClusterConfig | null
  readonly change: SettingChange
  readonly children: ReactNode
}) {
  const t = useT(AGAIN)
  const page = useT()
  const why = useWhy()
  const words = config === null ? '' : settingWords(config, change.key, t, page)
  return (
    <section className={styles.half} data-run={letter} aria-label={`${letter}: ${words}`}>
      <h2>
        <span className={styles.letter}>{letter}</span> {words}
      </h2>
      <div className={styles.picture}>
        <StageBody />
        {why.target !== null && (
          <div className={styles.why}>
            <WhyCard />
          </div>
        )}
      </div>
      <div className={styles.words}>{children}</div>
    </section>
  )
}

/** Compares the current run with `other`, as far as the user has watched. Null until the first result arrives. */
function useComparison(other: Recording | null): TwoRuns | null {
  const session = useSession()
  const until = (): number => Math.max(session.playhead(), session.store.getState().run.seenTo)
  const key = (): string => `${until()} ${session.store.getState().run.recording?.inputs.length}`
  const { data, isFresh } = useWorkerQuery(
    other,
    (b) => session.askGuide({ about: 'two-runs', a: session.recording(), b, until: until() }),
    { refresh: { key, throttleMs: 1000 } },
  )
  return isFresh ? (data?.runs ?? null) : null
}
