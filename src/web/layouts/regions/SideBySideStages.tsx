import { useEffect, useMemo, useState, type ReactNode } from 'react'

import { summarizeSideBySideRuns, type RunPaneSummary } from '../../../i18n/side-by-side-summary.ts'
import { useT } from '../../ui/kit/use-t.ts'
import { SessionProvider, useApp, useSession, useStorySelector } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import type { SideBySideRun } from '../../../story/comparison.ts'
import { useComparisonRun } from '../../ui/shared/use-comparison-run.ts'
import { ViolationIcon } from '../../ui/shared/ViolationIcon.tsx'
import controls from '../../ui/kit/controls.module.css'
import { useElementSize } from '../../ui/kit/use-size.ts'
import { Stage } from '../../ui/stage/Stage.tsx'
import styles from './SideBySideStages.module.css'

/** Minimum width in pixels for showing both stages at once. */
const MIN_WIDTH_FOR_BOTH = 640

/**
 * Shows a story's run beside a variant that differs in one setting. Both share one clock, and each has its outcome
 * below it.
 */
export function SideBySideStages({ beside }: { readonly beside: SideBySideRun }) {
  const t = useT('sideBySide')
  const base = useApp(({ run }) => run.recording?.config ?? null)
  const second = useSideBySideSession(beside)
  const { ref, size } = useElementSize<HTMLDivElement>()
  // Default to the second run, since the caption that introduces it describes it.
  const [chosen, choose] = useState(1)
  const isNarrow = size.width > 0 && size.width < MIN_WIDTH_FOR_BOTH
  const summaries = base === null ? [] : summarizeSideBySideRuns(base, beside, t.lang)
  return (
    <div ref={ref} className={styles.pair} data-pair={isNarrow ? 'one' : 'both'}>
      {isNarrow && (
        <div className={`${controls.segments} ${styles.switcher}`} role="group" aria-label={t('which')}>
          {summaries.map(({ name }, side) => (
            <button
              key={side}
              type="button"
              className={controls.segment}
              aria-pressed={side === chosen}
              onClick={() => choose(side)}
            >
              {name}
            </button>
          ))}
        </div>
      )}
      {summaries.map((summary, side) => (
        <RunPane key={side} summary={summary} isHidden={isNarrow && side !== chosen}>
          {side === 0 ? (
            <Stage isHalf />
          ) : (
            second !== null && (
              <SessionProvider session={second}>
                <Stage isHalf />
              </SessionProvider>
            )
          )}
        </RunPane>
      ))}
    </div>
  )
}

function RunPane({
  summary: { name, note, violation, rows },
  isHidden,
  children,
}: {
  readonly summary: RunPaneSummary
  /** Whether the pane is hidden. A hidden run still stays in sync with the other. */
  readonly isHidden: boolean
  readonly children: ReactNode
}) {
  // The outcome describes the end of the step, so it is hidden until then.
  const isAtStep = useStorySelector((now) => now.phase === 'here')
  return (
    <section className={styles.pane} aria-label={name} inert={isHidden}>
      <h2>
        {name} <small>{note}</small>
      </h2>
      <div className={styles.stage}>{children}</div>
      <div className={styles.outcome} data-pending={!isAtStep || undefined}>
        {violation !== null && (
          <span role="img" aria-label={violation} title={violation}>
            <ViolationIcon size={24} />
          </span>
        )}
        <dl data-drawn={isHidden ? undefined : 'outcome'}>
          {rows.map(({ about, is }, i) => (
            <div key={i}>
              <dt>{about}</dt>
              <dd>{is}</dd>
            </div>
          ))}
        </dl>
      </div>
    </section>
  )
}

/**
 * Returns a session for the second run that shares the main session's story and view, or null until it has
 * started.
 */
function useSideBySideSession({ recording: { config } }: SideBySideRun): Session | null {
  const { story } = useSession()
  const session = useComparisonRun(config)
  const [simplifiesLessons, present, motion, stage, showsNotation] = useApp(
    ({ view }) =>
      [view.simplifiesLessons, view.present, view.motion, view.stage, view.showsNotation] as const,
  )
  useEffect(
    () => session?.setView({ simplifiesLessons, present, motion, stage, showsNotation }),
    [session, simplifiesLessons, present, motion, stage, showsNotation],
  )
  return useMemo(() => (session === null ? null : { ...session, story }), [session, story])
}
