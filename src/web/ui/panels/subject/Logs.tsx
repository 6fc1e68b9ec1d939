import type { Lang } from '../../../../base/lang.ts'
import { entryLabel } from '../../../i18n/part.ts'
import { useT } from '../../../i18n/use-t.ts'
import type { EntryView, MemberView } from '../../../../model/protocol/view/world.ts'
import { isLitEntry } from '../../../scene/light.ts'
import { useApp, useStory } from '../../../session/session-context.tsx'
import { entryKey } from '../../../session/store/entry-texts.ts'
import { termAt } from '../../../../model/explain/term-at.ts'
import controls from '../../kit/controls.module.css'
import { termStyle } from '../../kit/term-paint.ts'
import { useLight } from '../../kit/use-light.ts'
import { newsFrom, struckAt } from '../../kit/struck.ts'
import { belongs, Heading, type FigureProps } from './parts.tsx'
import styles from './Subject.module.css'
import { subjectTexts } from './subject-texts.ts'

const LINES = 6

/** The end of everybody's log, side by side, and what was struck out there since the last sentence. */
export function Logs({ world }: FigureProps) {
  const t = useT(subjectTexts)
  const [entries, events = []] = useApp(({ run, moment }) => [run.entries, moment?.events])
  const since = useStory(({ context }) => newsFrom(context))
  const light = useLight()
  const members = world.members.filter(belongs)
  const lastIndex = Math.max(0, ...members.map(({ last }) => last.index))
  // What was struck may have stood behind the end of every log.
  const rows = Array.from({ length: 4 * LINES }, (_, i) => lastIndex - 3 * LINES + 1 + i).map((index) => ({
    index,
    held: [
      ...members.flatMap((one) =>
        index > one.last.index ? [] : (entries.get(entryKey(index, termAt(one, index)), one.name) ?? []),
      ),
      ...struckAt(events, since, index).values(),
    ],
  }))
  // No story speaks of how a cluster began, or of what members write about themselves.
  const first = rows.findIndex(({ held }) => held.some(({ asked }) => asked !== undefined))
  const newest = rows
    .slice(Math.max(0, first))
    .filter(({ held }) =>
      held.some(({ kind, term }) => term > 1 && kind !== 'attributes' && kind !== 'version'),
    )
    .map(({ index }) => index)
    .slice(-LINES)
  // Whoever is far behind has a line for where its log ends.
  const behind = members
    .map(({ last }) => last.index)
    .filter((index) => index > 0 && index <= lastIndex - LINES && index < (newest[0] ?? 0))
  // Nor of the empty entry of the first leader alone.
  const told = first < 0 && newest.length === 1 ? [] : newest.slice(behind.length > 0 ? 2 - LINES : 0)
  const indexes = [...new Set(behind)].sort((a, b) => a - b).concat(told)
  // A number alone would be taken for a term or an index; in narrow columns a word says more than half a key.
  const keyLeftOut = ({ key, value }: EntryView): string | null =>
    /^\d+$/.test(value) ? null : members.length > 3 ? key : entries.onlyKey
  const slip = (entry: EntryView | undefined, term: number, state: string, isLit = false) => (
    <code className={styles.slip} style={termStyle(term)} data-state={state} data-lit={isLit || undefined}>
      <small>{term}</small>
      {entry === undefined ? (
        '…'
      ) : entry.kind === 'no-op' ? (
        <i>{t('empty')}</i>
      ) : (
        shortly(entry, keyLeftOut(entry), t.lang)
      )}
    </code>
  )
  const cell = (member: MemberView, index: number) => {
    if (index < member.firstIndex) return <small className={controls.snapshot}>{t('snapshot')}</small>
    if (index > member.last.index) return null
    const term = termAt(member, index)
    const state = index <= member.commit ? 'committed' : index <= member.durable ? 'durable' : 'buffered'
    const entry = entries.get(entryKey(index, term), member.name)
    return slip(entry, term, state, isLitEntry(light, member, { index, term }))
  }
  return (
    <>
      <Heading>{t('logs')}</Heading>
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
          {indexes.map((index) => (
            <tr key={index}>
              <th scope="row">{index}</th>
              {members.map((member) => {
                const gone = struckAt(events, since, index).get(member.name)
                return (
                  <td key={member.name}>
                    {cell(member, index)}
                    {gone !== undefined && <del>{slip(gone, gone.term, 'struck')}</del>}
                  </td>
                )
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <p className={styles.note}>{t(indexes.length === 0 ? 'noWrites' : 'logsKey')}</p>
    </>
  )
}

/** Where all writes are of one key, their values say enough. */
export function shortly(entry: EntryView, onlyKey: string | null, lang: Lang): string {
  return entry.kind === 'put' && entry.key === onlyKey ? entry.value : entryLabel(entry, lang)
}

/** Where two logs end, and what the one that leads believes of the other. */
export function Ends({ world, of }: FigureProps) {
  const t = useT(subjectTexts)
  const named = world.members.filter(({ name }) => of.includes(name))
  const ends = named.flatMap(({ name, last }) => [
    ...named.flatMap((leader) =>
      (leader.progress ?? [])
        .filter(({ peer }) => peer === name)
        .map(({ match }) => ({ name, words: t('believed', { leader: leader.name, name }), index: match })),
    ),
    { name, words: t('endOf', { name }), index: last.index },
  ])
  const most = Math.max(1, ...ends.map(({ index }) => index))
  return (
    <>
      <Heading aside={t('entry')}>{t('logEnds')}</Heading>
      <dl className={styles.bars}>
        {ends.map(({ name, words, index }) => (
          <div key={words}>
            <dt>{name}</dt>
            <dd>
              <span>{words}</span>
              <b>{index}</b>
              <u style={{ width: `${(100 * index) / most}%` }} />
            </dd>
          </div>
        ))}
      </dl>
    </>
  )
}
