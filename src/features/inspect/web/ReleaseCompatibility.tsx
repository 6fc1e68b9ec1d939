import { Check, Minus, Play, X } from 'lucide-react'

import { formatReleaseBootResult } from '../i18n/inspect-report.ts'
import type { BootVerdictSummary, InspectedWalSummary } from '../model/protocol.ts'
import { type MinorVersion, MINOR_VERSIONS } from '../../../model/releases/releases.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { termLineCssColor } from '../../../web/ui/kit/term-colors.ts'
import type { DataDirRunner } from './use-data-dir-runner.ts'
import styles from './ReleaseCompatibility.module.css'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/**
 * Lists whether each etcd release can start on the data dir: how far it replays the log, and its fatal error if it
 * fails.
 */
export function ReleaseCompatibility({
  releases,
  verdict,
  wal,
  runner,
}: {
  readonly releases: readonly MinorVersion[]
  readonly verdict: BootVerdictSummary
  readonly wal: InspectedWalSummary | null
  readonly runner: DataDirRunner | null
}) {
  const t = useT(inspectTexts)
  return (
    <ul className={styles.releases}>
      {releases.map((release) => {
        const { boots, fatal, entryIndex, answers } = verdict.byRelease[release]
        const StatusIcon = !boots ? X : answers === 'all' ? Check : Minus
        return (
          <li key={release} data-own={release === verdict.release || undefined}>
            <strong className={styles.release}>{release}</strong>
            <StatusIcon size={20} strokeWidth={2.6} aria-hidden />
            <div className={styles.outcome}>
              {wal !== null && (
                <LogReplayBar wal={wal} entryIndex={boots ? null : (entryIndex ?? wal.firstIndex)} />
              )}
              <p>{formatReleaseBootResult(verdict, release, t)}</p>
              {fatal !== null && <code className={styles.fatalError}>{fatal}</code>}
            </div>
            {runner !== null && <TryReleaseButton release={release} verdict={verdict} runner={runner} />}
          </li>
        )
      })}
    </ul>
  )
}

/**
 * Button that runs the data dir on a release in the simulator. A newer release is reached through a rolling upgrade.
 */
function TryReleaseButton({
  release,
  verdict,
  runner,
}: {
  readonly release: MinorVersion
  readonly verdict: BootVerdictSummary
  readonly runner: DataDirRunner
}) {
  const t = useT(inspectTexts)
  const isNewer = MINOR_VERSIONS.indexOf(release) > MINOR_VERSIONS.indexOf(verdict.release)
  const text = t(isNewer ? 'upgradeHere' : 'openHere')
  return (
    <button
      type="button"
      className={controls.button}
      aria-label={`${text}: ${release}`}
      aria-busy={runner.busy}
      disabled={runner.busy}
      onClick={() =>
        runner.run(
          isNewer ? { upgradeTo: verdict.byRelease[release].lastFailingPatch ?? release } : { release },
        )
      }
    >
      <Play size={16} aria-hidden /> {text}
    </button>
  )
}

const WIDTH = 1000

/** A bar of the log from its first entry to its last, colored by term up to the entry at which the release fails. */
function LogReplayBar({
  wal,
  entryIndex,
}: {
  readonly wal: InspectedWalSummary
  readonly entryIndex: number | null
}) {
  const { firstIndex, lastIndex, terms, entries } = wal
  if (entries === 0) return null
  const x = (index: number): number => ((index - firstIndex) / (lastIndex - firstIndex + 1)) * WIDTH
  const end = entryIndex === null ? WIDTH : x(entryIndex)
  return (
    <svg className={styles.replayBar} viewBox={`0 0 ${WIDTH} 8`} preserveAspectRatio="none" aria-hidden>
      <rect className={styles.unread} width={WIDTH} height={8} />
      {terms.map(({ term, from }, i) => {
        const to = Math.min(end, x(terms[i + 1]?.from ?? lastIndex + 1))
        const start = Math.max(0, x(from))
        return to <= start ? null : (
          <rect key={term} x={start} width={to - start} height={8} style={{ fill: termLineCssColor(term) }} />
        )
      })}
      {entryIndex !== null && (
        <rect className={styles.stop} x={Math.min(end, WIDTH - 6)} y={-2} width={6} height={12} />
      )}
    </svg>
  )
}
