import type { LogPoint } from '../../../model/pb/raft-state.ts'
import { entryLabel } from '../../i18n/part.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useStillWorld } from '../../session/session-context.tsx'
import type { StoryContext } from '../../session/machines/story-state.ts'
import { entryKey } from '../../session/store/entry-texts.ts'
import type { Count } from '../../../model/claims/claim.ts'
import { GUIDE } from '../kit/guide-texts.ts'
import { saidNow } from '../kit/said-now.ts'
import { termStyle } from '../kit/term-paint.ts'
import { figureOf, type LogEnd, type Spoken } from './figure-of.ts'
import styles from './Figure.module.css'

/** The figure of what a story says now. */
export function SaidFigure({ context }: { readonly context: StoryContext }) {
  const now = saidNow(context)
  if (now === null) return null
  const places = now.said.say.flatMap(({ kind, text }) => (kind === 'place' ? [text] : []))
  // Beside keys, members or leases nobody asks on how many disks a write is, unless the sentence names it.
  const isOfLogs = ['log', 'disks', 'nothing'].includes(now.said.shown.what)
  const lit = now.said.lit.filter(({ kind }) => isOfLogs || kind !== 'entry')
  return <Figure spoken={{ say: now.say, places, lit }} />
}

/** Who is counted in a sentence, and how many are needed; or the two ends of logs that it compares. */
function Figure({ spoken }: { readonly spoken: Spoken }) {
  const world = useStillWorld()
  const { lang } = useT()
  const entries = useApp(({ run }) => run.entries)
  const nameOf = ({ index, term }: LogPoint): string | null => {
    const entry = entries.get(entryKey(index, term))
    return entry === undefined ? null : entryLabel(entry, lang)
  }
  const figure = world === null ? null : figureOf(spoken, world, nameOf)
  // Copies are counted by index and term.
  const hasTwins = useApp(({ run }) =>
    [...spoken.say, ...spoken.lit].some(
      (one) => 'index' in one && 'term' in one && run.entries.hasTwins(entryKey(one.index, one.term)),
    ),
  )
  if (figure === null || hasTwins) return null
  if (figure.kind === 'ends') return <Ends ends={figure.ends} />
  return (
    <div className={styles.counts} data-several={figure.counts.length > 1 || undefined}>
      {figure.counts.map((count, i) => (
        <Counted key={i} count={count} write={figure.write} />
      ))}
    </div>
  )
}

const ORDER = ['acked', 'stored', 'missing', 'down'] as const

function Counted({ count, write }: { readonly count: Count; readonly write: string | null }) {
  const t = useT(GUIDE)
  const { pips, quorum, term, of, by } = count
  const sorted = ORDER.flatMap((state) => pips.filter((pip) => pip.state === state))
  const have = sorted.filter(({ state }) => state === 'acked' || (of === 'disks' && state === 'stored'))
  const what =
    of === 'votes'
      ? t('countVotes', { name: by ?? '' })
      : of === 'disks'
        ? t('countDisks', { write, n: have.length })
        : t('countRunning')
  const names = have.map(({ name }) => name).join(t.lang === 'zh' ? '、' : ', ')
  return (
    <figure className={styles.figure} style={termStyle(term)}>
      <div role="img" aria-label={t('counted', { what, names, n: have.length, of: pips.length, quorum })}>
        {sorted.map(({ name, state }, i) => (
          <span key={name} className={styles.slot}>
            <span className={styles.pip} data-state={state} data-of={of}>
              {name}
            </span>
            {i + 1 === quorum && (
              <span className={styles.notch}>
                <span>{t('quorumOf', { n: quorum })}</span>
              </span>
            )}
          </span>
        ))}
      </div>
      <figcaption>
        {what}
        {of === 'disks' && by !== null && have.length > 0 && t('countKnown', { name: by })}
      </figcaption>
    </figure>
  )
}

/** Which is newer: the term decides, then the index. */
function Ends({ ends }: { readonly ends: readonly LogEnd[] }) {
  const t = useT(GUIDE)
  return (
    <figure className={styles.figure}>
      <div className={styles.ends}>
        {ends.map(({ name, at }, i) => {
          const after = ends[i + 1]?.at
          const is = after === undefined ? 0 : at.term - after.term || at.index - after.index
          return (
            <span key={name} className={styles.end} style={termStyle(at.term)}>
              <span>{name}</span>
              <code>
                {at.term}·{at.index}
              </code>
              {after !== undefined && <b>{is === 0 ? '=' : is > 0 ? '>' : '<'}</b>}
            </span>
          )
        })}
      </div>
      <figcaption>{t('countEnds')}</figcaption>
    </figure>
  )
}
