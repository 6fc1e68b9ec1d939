import { useState, type ReactNode } from 'react'

import { formatLocalizedDuration } from '../../../web/i18n/format.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import type { RunComparisonResult } from '../../../model/claims/run-comparison.ts'
import { SessionProvider, useApp, useSession } from '../../../web/session/session-context.tsx'
import { applySettingChange, type ComparisonSettingChange } from '../../../model/recording/setting-change.ts'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import styles from './Compare.module.css'
import { SettingChangePicker } from './SettingChangePicker.tsx'
import { SafetyRuleStoryLink } from './SafetyRuleStoryLink.tsx'
import { ComparisonStats } from './ComparisonStats.tsx'
import { formatComparedSetting } from './format-setting.ts'
import { ComparisonTimeline } from './ComparisonTimeline.tsx'
import { useComparisonRun } from '../../../web/ui/kit/use-comparison-run.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { useWorkerQuery } from '../../../web/ui/kit/use-worker-query.ts'
import { useWhyCard, WhyCardProvider } from '../../../web/ui/kit/why-context.tsx'
import { ActionBar } from '../../../web/ui/actions/ActionBar.tsx'
import { CaptionAreaToolPrompt } from '../../../web/ui/stage/CaptionToolPrompt.tsx'
import { CaptionBar } from '../../../web/ui/captions/CaptionBar.tsx'
import { SimTimeDisplay } from '../../../web/ui/timeline/PlaybackControls.tsx'
import { PlaybackButtons } from '../../../web/ui/timeline/PlaybackButtons.tsx'
import { LazyWhyCard } from '../../../web/ui/explain/LazyWhyCard.tsx'
import { Header } from '../../../web/app/Header.tsx'
import { LazyHelpDialog } from '../../../web/app/lazy-help-dialog.ts'
import { Notices } from '../../../web/app/Notices.tsx'
import { StageBody } from '../../../web/app/StageBody.tsx'
import { useKeyboardShortcuts } from '../../../web/app/use-keyboard-shortcuts.ts'
import { PLAYGROUND_ROUTE } from '../../../web/session/route.ts'
import { compareTexts } from '../i18n/compare-texts.ts'

/** Plays the current run side by side, in sync, with a copy in which one setting is changed. */
export function CompareScreen({ change }: { readonly change: ComparisonSettingChange }) {
  const t = useT(compareTexts)
  const session = useSession()
  const [help, setHelp] = useState(false)
  useKeyboardShortcuts(() => setHelp(true))
  const baseConfig = useApp(({ run }) => run.recording?.config ?? null)
  const { session: second, recording, problem } = useComparisonRun((run) => applySettingChange(run, change))
  const runs = useComparison(recording)
  const divergesAt = runs?.divergence?.at ?? null
  const close = (): void => session.navigate(PLAYGROUND_ROUTE)
  const keep = (): void => {
    if (recording === null) return
    close()
    void session.load(recording, { at: session.playhead(), seq: 0 })
  }
  return (
    <div className={styles.screen}>
      <Header onHelp={() => setHelp(true)} skipTo={['actions']} />
      <aside className={styles.panel}>
        <h2>{t('title')}</h2>
        <p>{t('same')}</p>
        {/* Above everything that arrives from the worker, which would move the buttons from under a finger. */}
        <div className={styles.actions}>
          <button
            type="button"
            className={controls.button}
            title={t('keepHint')}
            disabled={recording === null}
            onClick={keep}
          >
            {t('keep')}
          </button>
          <button type="button" className={controls.button} onClick={close}>
            {t('close')}
          </button>
        </div>
        <SettingChangePicker chosen={change} />
        {recording !== null && baseConfig !== null && (
          <SafetyRuleStoryLink with={baseConfig} without={recording.config} />
        )}
        {problem !== null && (
          <p role="alert">
            {t('noRun')} {problem}
          </p>
        )}
        {runs !== null && <ComparisonStats runs={runs} />}
      </aside>
      <RunPane letter="A" config={baseConfig} change={change}>
        <Notices>
          <CaptionBar />
          <CaptionAreaToolPrompt />
        </Notices>
      </RunPane>
      {second !== null && (
        <SessionProvider session={second}>
          <WhyCardProvider>
            <RunPane letter="B" config={recording?.config ?? null} change={change}>
              <CaptionBar />
            </RunPane>
          </WhyCardProvider>
        </SessionProvider>
      )}
      <div className={styles.verbs}>
        <ActionBar layout="row" />
      </div>
      <footer className={styles.time}>
        <PlaybackButtons />
        <SimTimeDisplay />
        {second !== null && <ComparisonTimeline second={second} divergesAt={divergesAt} />}
        <button
          type="button"
          className={controls.button}
          disabled={divergesAt === null}
          title={divergesAt === null ? t('identical') : formatLocalizedDuration(divergesAt, t.lang)}
          onClick={() => {
            session.pause()
            if (divergesAt !== null) void session.seek({ at: divergesAt, seq: Number.MAX_SAFE_INTEGER })
          }}
        >
          {t('goThere')}
        </button>
      </footer>
      {help && <LazyHelpDialog onClose={() => setHelp(false)} />}
    </div>
  )
}

/** One side of the run comparison: its letter, the value of the changed setting, its stage and its caption. */
function RunPane({
  letter,
  config,
  change,
  children,
}: {
  readonly letter: 'A' | 'B'
  readonly config: ClusterConfig | null
  readonly change: ComparisonSettingChange
  readonly children: ReactNode
}) {
  const t = useT(compareTexts)
  const page = useT()
  const why = useWhyCard()
  const label = config === null ? '' : formatComparedSetting(config, change.key, t, page)
  return (
    <section className={styles.pane} data-run={letter} aria-label={`${letter}: ${label}`}>
      <h2>
        <span className={styles.letter}>{letter}</span> {label}
      </h2>
      <div className={styles.stage}>
        <StageBody />
        {why.target !== null && (
          <div className={styles.why}>
            <LazyWhyCard />
          </div>
        )}
      </div>
      <div className={styles.caption}>{children}</div>
    </section>
  )
}

/**
 * Compares the current run with `other`, as far as the user has watched. Returns null until the first result arrives.
 */
function useComparison(other: Recording | null): RunComparisonResult | null {
  const session = useSession()
  const until = (): number => Math.max(session.playhead(), session.store.getState().run.seenTo)
  const key = (): string => `${until()} ${session.store.getState().run.recording?.inputs.length}`
  const { data, isFresh } = useWorkerQuery(
    other,
    (b) => session.query({ kind: 'compare-runs', a: session.recording(), b, until: until() }),
    { refresh: { key, throttleMs: 1000 } },
  )
  return isFresh && data?.ok === true ? data.value : null
}
