import { Fragment } from 'react'

import type { Lang } from '../../../../base/lang.ts'
import { formatEntryLabel } from '../../../i18n/format.ts'
import { useT } from '../../../i18n/use-t.ts'
import type { EntryView, MemberView } from '../../../../model/protocol/view/world.ts'
import { isEntryHighlighted } from '../../../renderer/highlights.ts'
import { useApp, useStorySelector } from '../../../session/session-context.tsx'
import { entryIndexTermKey } from '../../../session/store/entry-store.ts'
import { termAtIndex } from '../../../../model/explain/term-at-index.ts'
import controls from '../../kit/controls.module.css'
import { termColorStyle } from '../../kit/term-colors.ts'
import { useCaptionHighlights } from '../../kit/use-highlights.ts'
import { previousCaptionTime, findTruncatedEntries } from '../../kit/truncated-entries.ts'
import { isVoterOrLearner } from './figure-data.ts'
import { FigureHeading, type FigureProps } from './figure-parts.tsx'
import styles from './StoryFigure.module.css'
import { storyFigureTexts } from '../../../i18n/story-figure-texts.ts'

const MAX_ROWS = 6

/** Shows the end of each member's log side by side, including the entries truncated since the previous caption. */
export function LogsFigure({ world }: FigureProps) {
  const t = useT(storyFigureTexts)
  const [entries, events = []] = useApp(({ run, moment }) => [run.entries, moment?.events])
  const since = useStorySelector(({ context }) => previousCaptionTime(context))
  const highlights = useCaptionHighlights()
  const members = world.members.filter(isVoterOrLearner)
  const lastIndex = Math.max(0, ...members.map(({ last }) => last.index))
  // Scan past the end of the longest log, because truncated entries may have been there.
  const rows = Array.from({ length: 4 * MAX_ROWS }, (_, i) => lastIndex - 3 * MAX_ROWS + 1 + i).map(
    (index) => ({
      index,
      held: [
        ...members.flatMap((one) =>
          index > one.last.index
            ? []
            : (entries.get(entryIndexTermKey(index, termAtIndex(one, index)), one.name) ?? []),
        ),
        ...findTruncatedEntries(events, since, index).values(),
      ],
    }),
  )
  // Skip bootstrap entries and the members' attribute and version entries, which no story mentions.
  const first = rows.findIndex(({ held }) => held.some(({ asked }) => asked !== undefined))
  const newest = rows
    .slice(Math.max(0, first))
    .filter(({ held }) =>
      held.some(
        ({ kind, term }) =>
          (term > 1 || kind !== 'conf-change') && kind !== 'attributes' && kind !== 'version',
      ),
    )
    .map(({ index }) => index)
    .slice(-MAX_ROWS)
  // Show nothing if the only entry is the first leader's no-op.
  const indexes =
    first < 0 && newest.length === 1
      ? []
      : chooseLogRows(
          newest,
          members.map(({ last }) => last.index),
        )
  // Keep the key for a numeric value, which would look like a term or an index. In narrow columns, a full value says
  // more than half a key.
  const keyLeftOut = ({ key, value }: EntryView): string | null =>
    /^\d+$/.test(value) ? null : members.length > 3 ? key : entries.onlyKey
  const chip = (entry: EntryView | undefined, term: number, state: string, isHighlighted = false) => (
    <code
      className={styles.chip}
      style={termColorStyle(term)}
      data-state={state}
      data-highlighted={isHighlighted || undefined}
    >
      <small>{term}</small>
      {entry === undefined ? (
        '…'
      ) : entry.kind === 'no-op' ? (
        <i>{t('empty')}</i>
      ) : (
        shortEntryLabel(entry, keyLeftOut(entry), t.lang)
      )}
    </code>
  )
  const cell = (member: MemberView, index: number) => {
    if (index < member.firstIndex) return <small className={controls.snapshot}>{t('snapshot')}</small>
    if (index > member.last.index) return null
    const term = termAtIndex(member, index)
    const state = index <= member.commit ? 'committed' : index <= member.durable ? 'durable' : 'buffered'
    const entry = entries.get(entryIndexTermKey(index, term), member.name)
    return chip(entry, term, state, isEntryHighlighted(highlights, member, { index, term }))
  }
  const gapRow = (from: number, to: number) => (
    <tr data-gap="">
      <th scope="row" aria-label={`${from}–${to}`}>
        ⋮
      </th>
      {members.map(({ name, last }) => (
        <td key={name}>{last.index >= from && '⋮'}</td>
      ))}
    </tr>
  )
  return (
    <>
      <FigureHeading>{t('logs')}</FigureHeading>
      <table className={styles.logs}>
        <thead>
          <tr>
            <td />
            {members.map(({ name, status }) => (
              <th key={name} scope="col">
                {name} {status === 'down' && <i>{t('down')}</i>}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {indexes.map((index, row) => (
            <Fragment key={index}>
              {index > (indexes[row - 1] ?? index) + 1 && gapRow((indexes[row - 1] ?? 0) + 1, index - 1)}
              <tr>
                <th scope="row">{index}</th>
                {members.map((member) => {
                  const truncated = findTruncatedEntries(events, since, index).get(member.name)
                  return (
                    <td key={member.name}>
                      {cell(member, index)}
                      {truncated !== undefined && <del>{chip(truncated, truncated.term, 'truncated')}</del>}
                    </td>
                  )
                })}
              </tr>
            </Fragment>
          ))}
        </tbody>
      </table>
      <p className={styles.note}>{t(indexes.length === 0 ? 'noWrites' : 'logsKey')}</p>
    </>
  )
}

/**
 * Returns the indexes to show, in ascending order: the last one of every log, and as many of the `newest` as there is
 * room for.
 */
export function chooseLogRows(newest: readonly number[], lastIndexes: readonly number[]): readonly number[] {
  const [oldest = 0] = newest
  // A log that ends just before the newest entries needs no row: its empty cells say so.
  const earlier = [...new Set(lastIndexes)].filter((index) => index > 0 && index < oldest - 1)
  if (earlier.length === 0) return newest
  const room = Math.max(2, MAX_ROWS - earlier.length - 1)
  return [...new Set([...lastIndexes.filter((index) => index > 0), ...newest.slice(-room)])].sort(
    (a, b) => a - b,
  )
}

/** Returns a short label for a log entry: only the value if the entry is a put of `onlyKey`. */
function shortEntryLabel(entry: EntryView, onlyKey: string | null, lang: Lang): string {
  return entry.kind === 'put' && entry.key === onlyKey ? entry.value : formatEntryLabel(entry, lang)
}
