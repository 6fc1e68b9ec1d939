import { Check, Minus, Play, X } from 'lucide-react'

import { startText } from '../../../i18n/inspect-words.ts'
import { useT } from '../../../i18n/use-t.ts'
import type { VerdictView, WalView } from '../../../../model/protocol/view/inspect.ts'
import { type Minor, MINORS } from '../../../../model/releases/releases.ts'
import controls from '../../kit/controls.module.css'
import { termLine } from '../../kit/term-paint.ts'
import { inspectTexts } from './inspect-texts.ts'
import type { Lab } from './use-lab.ts'
import styles from './Releases.module.css'

/** Who starts on it: how far each release reads the log, and in what words it dies. */
export function Releases({
  releases,
  verdict,
  wal,
  lab,
}: {
  readonly releases: readonly Minor[]
  readonly verdict: VerdictView
  readonly wal: WalView | null
  readonly lab: Lab | null
}) {
  const t = useT(inspectTexts)
  return (
    <ul className={styles.releases}>
      {releases.map((release) => {
        const { boots, fatal, stopsAt, answers } = verdict.byRelease[release]
        const Sign = !boots ? X : answers === 'all' ? Check : Minus
        return (
          <li key={release} data-own={release === verdict.release || undefined}>
            <strong className={styles.release}>{release}</strong>
            <Sign size={20} strokeWidth={2.6} aria-hidden />
            <div className={styles.says}>
              {wal !== null && <Reach wal={wal} stopsAt={boots ? null : (stopsAt ?? wal.firstIndex)} />}
              <p>{startText(verdict, release, t)}</p>
              {fatal !== null && <code className={styles.words}>{fatal}</code>}
            </div>
            {lab !== null && <TryIt release={release} verdict={verdict} lab={lab} />}
          </li>
        )
      })}
    </ul>
  )
}

/** Opens the lab on it; newer ones come as an upgrade does, one member after the other. */
function TryIt({
  release,
  verdict,
  lab,
}: {
  readonly release: Minor
  readonly verdict: VerdictView
  readonly lab: Lab
}) {
  const t = useT(inspectTexts)
  const isNewer = MINORS.indexOf(release) > MINORS.indexOf(verdict.release)
  const text = t(isNewer ? 'upgradeHere' : 'openHere')
  return (
    <button
      type="button"
      className={controls.button}
      aria-label={`${text}: ${release}`}
      aria-busy={lab.busy}
      disabled={lab.busy}
      onClick={() =>
        lab.run(isNewer ? { upgradeTo: verdict.byRelease[release].diesUpTo ?? release } : { release })
      }
    >
      <Play size={16} aria-hidden /> {text}
    </button>
  )
}

const WIDTH = 1000

/** The log from its first entry to its last in the colours of its terms, up to the entry that stops the release. */
function Reach({ wal, stopsAt }: { readonly wal: WalView; readonly stopsAt: number | null }) {
  const { firstIndex, lastIndex, terms, entries } = wal
  if (entries === 0) return null
  const x = (index: number): number => ((index - firstIndex) / (lastIndex - firstIndex + 1)) * WIDTH
  const end = stopsAt === null ? WIDTH : x(stopsAt)
  return (
    <svg className={styles.reach} viewBox={`0 0 ${WIDTH} 8`} preserveAspectRatio="none" aria-hidden>
      <rect className={styles.unread} width={WIDTH} height={8} />
      {terms.map(({ term, from }, i) => {
        const to = Math.min(end, x(terms[i + 1]?.from ?? lastIndex + 1))
        const start = Math.max(0, x(from))
        return to <= start ? null : (
          <rect key={term} x={start} width={to - start} height={8} style={{ fill: termLine(term) }} />
        )
      })}
      {stopsAt !== null && (
        <rect className={styles.stop} x={Math.min(end, WIDTH - 6)} y={-2} width={6} height={12} />
      )}
    </svg>
  )
}
