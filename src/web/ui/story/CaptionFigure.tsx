import type { TermAndIndex } from '../../../model/raft-state.ts'
import { formatEntryLabel } from '../../../i18n/format.ts'
import { useT } from '../kit/use-t.ts'
import { useApp, useWorldWithoutTimers } from '../../session/session-context.tsx'
import type { StoryMachineContext } from '../../session/machines/story-state.ts'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'
import type { VoterTally } from '../../../model/claims/claim.ts'
import { getStoryLogsView } from '../../../story/side-view.ts'
import { getCurrentStoryCaption } from '../kit/current-caption.ts'
import { termColorStyle } from '../kit/term-colors.ts'
import { buildCaptionFigureData, type MemberLogEnd, type CaptionContent } from './story-figure.ts'
import styles from './CaptionFigure.module.css'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { QuorumBar } from '../kit/QuorumBar.tsx'

/** Shows the figure for the current story caption, if it has one. */
export function CaptionFigure({ context }: { readonly context: StoryMachineContext }) {
  const now = getCurrentStoryCaption(context)
  // The Logs view counts copies and compares log ends itself.
  if (now === null || getStoryLogsView(now.source.sideView) !== null) return null
  const placeholders = now.source.headline.flatMap(({ kind, text }) => (kind === 'placeholder' ? [text] : []))
  // Next to the keys, members or leases views, count a write's copies only if the caption names it.
  const isStageAlone = now.source.sideView.view === 'nothing'
  const highlighted = now.source.highlights.filter(({ kind }) => isStageAlone || kind !== 'entry')
  return <Figure content={{ text: now.text, placeholders, highlighted }} />
}

/** Draws the quorum tally that a caption refers to, or the two log ends that it compares. */
function Figure({ content }: { readonly content: CaptionContent }) {
  const world = useWorldWithoutTimers()
  const { lang } = useT()
  const entries = useApp(({ run }) => run.entries)
  const nameOf = ({ index, term }: TermAndIndex): string | null => {
    const entry = entries.get(entryIndexTermKey(index, term))
    return entry === undefined ? null : formatEntryLabel(entry, lang)
  }
  const figure = world === null ? null : buildCaptionFigureData(content, world, nameOf)
  // Copies are counted by index and term, which is wrong if different entries share them.
  const hasConflicts = useApp(({ run }) =>
    [...content.text, ...content.highlighted].some(
      (one) =>
        'index' in one && 'term' in one && run.entries.hasConflicts(entryIndexTermKey(one.index, one.term)),
    ),
  )
  if (figure === null || hasConflicts) return null
  if (figure.kind === 'ends') return <LogEndComparison ends={figure.ends} />
  return (
    <div className={styles.counts} data-several={figure.counts.length > 1 || undefined}>
      {figure.counts.map((count, i) => (
        <TallyFigure key={i} count={count} write={figure.write} />
      ))}
    </div>
  )
}

function TallyFigure({ count, write }: { readonly count: VoterTally; readonly write: string | null }) {
  const t = useT('guide')
  const { pips, quorum, term, of, by } = count
  const have = (of === 'disks' ? ['acked', 'stored'] : ['acked']).flatMap((state) =>
    pips.filter((pip) => pip.state === state),
  )
  const what =
    of === 'votes'
      ? t('countVotes', { name: by ?? '' })
      : of === 'disks'
        ? t('countDisks', { write, n: have.length })
        : t('countRunning')
  const names = have.map(({ name }) => name).join(getLanguagePack(t.lang).locale.listSeparator)
  return (
    <figure className={styles.figure}>
      <QuorumBar
        pips={pips}
        quorum={quorum}
        term={term}
        label={t('counted', { what, names, n: have.length, of: pips.length, quorum })}
        note={t('quorumOf', { n: quorum })}
      />
      <figcaption>
        {what}
        {of === 'disks' && by !== null && have.length > 0 && t('countKnown', { name: by })}
      </figcaption>
    </figure>
  )
}

/** Compares the last entries of logs, first by term and then by index. */
function LogEndComparison({ ends }: { readonly ends: readonly MemberLogEnd[] }) {
  const t = useT('guide')
  return (
    <figure className={styles.figure}>
      <div className={styles.ends}>
        {ends.map(({ name, at }, i) => {
          const after = ends[i + 1]?.at
          const is = after === undefined ? 0 : at.term - after.term || at.index - after.index
          return (
            <span key={name} className={styles.end} style={termColorStyle(at.term)}>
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
