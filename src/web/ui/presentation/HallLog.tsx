import type { Lang } from '../../../base/lang.ts'
import { entryLabel } from '../../i18n/part.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useStillWorld, useStory } from '../../session/session-context.tsx'
import { coverOf } from '../../session/machines/story-machine.ts'
import type { EntryFacts } from '../../../model/events/trace.ts'
import { isLitEntry, isPale } from '../../scene/light.ts'
import { entryKey } from '../../session/store/entry-texts.ts'
import { termAt } from '../../../model/explain/term-at.ts'
import controls from '../kit/controls.module.css'
import { termStyle } from '../kit/term-paint.ts'
import { useLight } from '../kit/use-light.ts'
import { cellState, type CellState } from '../panels/log/log-shape.ts'
import { newsFrom } from '../kit/struck.ts'
import { logRows } from './log-rows.ts'
import { ROOM } from './hall-texts.ts'
import styles from './HallLog.module.css'

/** So many lines stand beside the picture. */
const LINES = 6

/** The end of everybody's log, to be read from the last row: a column a member, a line an index, and what was struck out there. */
export function HallLog() {
  const t = useT(ROOM)
  const world = useStillWorld()
  const [entries, events] = useApp(({ run, moment }) => [run.entries, moment?.events])
  const since = useStory(({ context }) => newsFrom(context))
  const covered = useStory(coverOf) !== null
  const light = useLight()
  if (world === null) return null
  const { members } = world
  const rows = covered ? [] : logRows(world, entries, events ?? [], since, LINES)
  return (
    <table className={styles.log} data-many={members.length > 3 || undefined} aria-label={t('log')}>
      <thead>
        <tr>
          <td />
          {members.map(({ name }) => (
            <th key={name} scope="col" data-pale={isPale(light, name) || undefined}>
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ index, struck }) => (
          <tr key={index}>
            <th scope="row">{index}</th>
            {members.map((member) => {
              const gone = struck.get(member.name)
              const term = termAt(member, index)
              return (
                <td key={member.name}>
                  {gone !== undefined && (
                    <del>
                      <Entry entry={gone} term={gone.term} onlyKey={entries.onlyKey} state="durable" />
                    </del>
                  )}
                  {term === 0 && index < member.firstIndex && (
                    <span className={controls.snapshot}>{t('snapshot')}</span>
                  )}
                  {term > 0 && (
                    <Entry
                      entry={entries.get(entryKey(index, term), member.name)}
                      term={term}
                      onlyKey={entries.onlyKey}
                      state={cellState(member, index)}
                      isLit={isLitEntry(light, member, { index, term })}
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
  isLit = false,
}: {
  readonly entry: EntryFacts | undefined
  readonly term: number
  readonly onlyKey: string | null
  readonly state: CellState
  readonly isLit?: boolean
}) {
  const { lang } = useT(ROOM)
  return (
    <span className={styles.entry} style={termStyle(term)} data-state={state} data-lit={isLit || undefined}>
      <b>{term}</b>
      <span>{entry === undefined ? '…' : shortly(entry, onlyKey, lang)}</span>
    </span>
  )
}

/** Where all writes are of one key, their values say enough. */
function shortly(entry: EntryFacts, onlyKey: string | null, lang: Lang): string {
  return entry.kind === 'put' && entry.key === onlyKey ? entry.value : entryLabel(entry, lang)
}
