import type { Lang } from '../../../../base/lang.ts'
import { formatEntryLabel } from '../../../../web/i18n/format.ts'
import { useT } from '../../../../web/i18n/use-t.ts'
import { useApp, useWorldWithoutTimers, useStorySelector } from '../../../../web/session/session-context.tsx'
import { isClusterHiddenByQuiz } from '../../../../web/session/machines/story-machine.ts'
import type { EntrySummary } from '../../../../model/events/trace.ts'
import { isEntryHighlighted, isMemberDimmed } from '../../../../web/renderer/highlights.ts'
import { entryIndexTermKey } from '../../../../web/session/store/entry-store.ts'
import { termAtIndex } from '../../../../model/explain/term-at-index.ts'
import controls from '../../../../web/ui/kit/controls.module.css'
import { termColorStyle } from '../../../../web/ui/kit/term-colors.ts'
import { useCaptionHighlights } from '../../../../web/ui/kit/use-highlights.ts'
import { logCellState, type LogCellState } from '../../../../web/ui/panels/log/log-layout.ts'
import { previousCaptionTime } from '../../../../web/ui/kit/truncated-entries.ts'
import { buildPresentationLogRows } from './log-rows.ts'
import styles from './PresentationLog.module.css'
import { presentationTexts } from '../../i18n/presentation-texts.ts'

/** Number of log rows shown beside the stage. */
const MAX_ROWS = 6

/**
 * Large-print table of the end of every log, with a column per member and a row per index, including recently truncated
 * entries.
 */
export function PresentationLog() {
  const t = useT(presentationTexts)
  const world = useWorldWithoutTimers()
  const [entries, events] = useApp(({ run, moment }) => [run.entries, moment?.events])
  const since = useStorySelector(({ context }) => previousCaptionTime(context))
  const covered = useStorySelector(isClusterHiddenByQuiz)
  const highlights = useCaptionHighlights()
  if (world === null) return null
  const { members } = world
  const rows = covered ? [] : buildPresentationLogRows(world, entries, events ?? [], since, MAX_ROWS)
  return (
    <table className={styles.log} data-many={members.length > 3 || undefined} aria-label={t('log')}>
      <thead>
        <tr>
          <td />
          {members.map(({ name }) => (
            <th key={name} scope="col" data-dimmed={isMemberDimmed(highlights, name) || undefined}>
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ index, truncated }) => (
          <tr key={index}>
            <th scope="row">{index}</th>
            {members.map((member) => {
              const truncatedEntry = truncated.get(member.name)
              const term = termAtIndex(member, index)
              return (
                <td key={member.name}>
                  {truncatedEntry !== undefined && (
                    <del>
                      <Entry
                        entry={truncatedEntry}
                        term={truncatedEntry.term}
                        onlyKey={entries.onlyKey}
                        state="durable"
                      />
                    </del>
                  )}
                  {term === 0 && index < member.firstIndex && (
                    <span className={controls.snapshot}>{t('snapshot')}</span>
                  )}
                  {term > 0 && (
                    <Entry
                      entry={entries.get(entryIndexTermKey(index, term), member.name)}
                      term={term}
                      onlyKey={entries.onlyKey}
                      state={logCellState(member, index)}
                      isHighlighted={isEntryHighlighted(highlights, member, { index, term })}
                    />
                  )}
                </td>
              )
            })}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Entry({
  entry,
  term,
  onlyKey,
  state,
  isHighlighted = false,
}: {
  readonly entry: EntrySummary | undefined
  readonly term: number
  readonly onlyKey: string | null
  readonly state: LogCellState
  readonly isHighlighted?: boolean
}) {
  const { lang } = useT(presentationTexts)
  return (
    <span
      className={styles.entry}
      style={termColorStyle(term)}
      data-state={state}
      data-highlighted={isHighlighted || undefined}
    >
      <b>{term}</b>
      <span>{entry === undefined ? '…' : shortEntryLabel(entry, onlyKey, lang)}</span>
    </span>
  )
}

/** Labels an entry with just its value if all writes are to the same key. */
function shortEntryLabel(entry: EntrySummary, onlyKey: string | null, lang: Lang): string {
  return entry.kind === 'put' && entry.key === onlyKey ? entry.value : formatEntryLabel(entry, lang)
}
