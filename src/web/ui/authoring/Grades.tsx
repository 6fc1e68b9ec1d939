import { Check, Download } from 'lucide-react'
import { useMemo, useState, type KeyboardEvent } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { inputText } from '../../../model/input/input-text.ts'
import { useSession } from '../../session/session-context.tsx'
import { gradesCsv, sameRuns, type Graded } from '../../../model/story/attempts.ts'
import controls from '../kit/controls.module.css'
import { gradeAll, outcomeOf, OUTCOMES, useClassGrades, type Outcome } from './class-grades.ts'
import { Ink, Panel, saveText, Strip } from './Frame.tsx'
import { OWN, secondsOf } from './own-texts.ts'
import results from './Results.module.css'
import styles from './Task.module.css'

const change = useClassGrades.setState
const NAMED = 8
/** Rows that are seen without scrolling. */
const AT_A_GLANCE = 12
/** Without this mark it does not read the file as UTF-8. */
const FOR_EXCEL = '\ufeff'

export function GradesPanel() {
  const t = useT(OWN)
  const { pasted, lines, graded } = useClassGrades()
  const classes = new Map<string, Graded[]>()
  for (const one of graded) classes.set(one.attempt.task, [...(classes.get(one.attempt.task) ?? []), one])
  const sorted = [...classes].sort(([, a], [, b]) => b.length - a.length)
  return (
    <Panel head={t('gradeHead')}>
      {lines === null ? (
        <textarea
          className={`${styles.field} ${styles.paste}`}
          aria-label={t('paste')}
          placeholder={t('paste')}
          wrap="off"
          spellCheck={false}
          value={pasted}
          onChange={({ target }) => change({ pasted: target.value })}
        />
      ) : (
        sorted.map(([task, rows], place) => {
          const isCopy = sorted.slice(0, place).some(([, others]) => titleOf(others) === titleOf(rows))
          return <Class key={task} isCopy={isCopy && titleOf(rows) !== undefined} rows={rows} />
        })
      )}
    </Panel>
  )
}

function titleOf(rows: readonly Graded[]): string | undefined {
  return rows.flatMap(({ grade }) => (grade.ok ? [grade.value.title] : []))[0]
}

/** All who worked on one task: the class as a strip, then a row for each. `isCopy`: more links have another text under this title. */
function Class({ isCopy, rows }: { readonly isCopy: boolean; readonly rows: readonly Graded[] }) {
  const t = useT(OWN)
  const [only, setOnly] = useState<Outcome | null>(null)
  const [sought, setSought] = useState('')
  const graded = useClassGrades((now) => now.graded)
  const same = useMemo(() => sameRuns(graded), [graded])
  const isListed = (row: Graded): boolean =>
    (only ?? outcomeOf(row)) === outcomeOf(row) &&
    row.attempt.who.toLowerCase().includes(sought.trim().toLowerCase())
  const { title = t('unread'), goals = [] } =
    rows.flatMap(({ grade }) => (grade.ok ? [grade.value] : []))[0] ?? {}
  return (
    <div>
      <h3>
        {title} {isCopy && <small>{t('otherText')}</small>}
      </h3>
      <div className={results.outcomes}>
        {OUTCOMES.map((outcome) => {
          const those = rows.filter((row) => outcomeOf(row) === outcome)
          return (
            those.length > 0 && (
              <button
                key={outcome}
                type="button"
                data-outcome={outcome}
                style={{ flexGrow: those.length }}
                aria-pressed={only === outcome}
                onClick={() => setOnly(only === outcome ? null : outcome)}
              >
                <span>
                  {those.map((_, place) => (
                    <i key={place} />
                  ))}
                </span>
                <b>{those.length}</b> {t(outcome)}
              </button>
            )
          )
        })}
      </div>
      <table className={results.grades}>
        <thead>
          <tr>
            <th>
              {rows.length > AT_A_GLANCE ? (
                <input
                  type="search"
                  className={styles.field}
                  aria-label={t('findName')}
                  placeholder={t('findName')}
                  value={sought}
                  onChange={({ target }) => setSought(target.value)}
                />
              ) : (
                t('who')
              )}
            </th>
            {goals.map(({ text, zh }, place) => (
              <th key={place}>{t.lang === 'zh' ? zh : text}</th>
            ))}
            <th>{t('at')}</th>
            <th>{t('actions')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(
            (row, place) =>
              isListed(row) && (
                <Row
                  key={place}
                  row={row}
                  sameAs={graded[same.get(row) ?? -1] ?? null}
                  goals={goals.length}
                />
              ),
          )}
        </tbody>
      </table>
    </div>
  )
}

function useName(row: Graded | null): string {
  const t = useT(OWN)
  const n = useClassGrades(({ graded }) => (row === null ? 0 : graded.indexOf(row) + 1))
  return row === null || row.attempt.who === '' ? t('row', { n }) : row.attempt.who
}

function Row({
  row,
  sameAs,
  goals,
}: {
  readonly row: Graded
  readonly sameAs: Graded | null
  readonly goals: number
}) {
  const t = useT(OWN)
  const session = useSession()
  const isShown = useClassGrades(({ shown }) => shown === row)
  const name = useName(row)
  const other = useName(sameAs)
  const { grade, attempt } = row
  const run = attempt.run.ok && grade.ok ? attempt.run.value : null
  const why = (key: string): string =>
    key === 'start' || key === 'cover' || key === 'after' ? t(`broke-${key}`) : t('wasChanged', { key })
  const show = (): void => {
    if (run === null || !grade.ok) return
    const { at, closest, begins, actions } = grade.value
    // Where nothing of the goal came true, what was done last says most.
    const last = actions > 0 && closest !== null && !closest.parts.includes(true) ? run.until : null
    change({ shown: row })
    session.pause()
    void session.load(
      run.recording,
      at ?? last ?? closest?.pos ?? (grade.value.differs.length > 0 ? null : begins),
    )
  }
  return (
    <tr aria-current={isShown || undefined} data-outcome={outcomeOf(row)} onClick={show}>
      <th scope="row">
        {run === null ? (
          name
        ) : (
          <button type="button" onKeyDown={moveOn}>
            {name}
          </button>
        )}
        {sameAs !== null && <small className={results.why}> {t('sameAs', { who: other })}</small>}
      </th>
      {!grade.ok || grade.value.closest === null ? (
        <td colSpan={goals + 2} className={results.why}>
          {grade.ok ? t('changed', { why: grade.value.differs.map(why).join(', ') }) : grade.error}
        </td>
      ) : (
        <>
          {Array.from({ length: goals }, (_, place) => (
            <td key={place}>
              {grade.value.solved || grade.value.closest?.parts[place] === true ? (
                <Check size={16} role="img" aria-label={t('met')} />
              ) : (
                <span role="img" aria-label={t('unmet')}>
                  –
                </span>
              )}
            </td>
          ))}
          <td>
            {grade.value.at !== null &&
              t('seconds', { s: secondsOf(grade.value.at.at - grade.value.begins.at) })}
          </td>
          <td>{grade.value.actions}</td>
        </>
      )}
    </tr>
  )
}

/** Up and down go through the runs. */
function moveOn(event: KeyboardEvent<HTMLButtonElement>): void {
  const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
  if (step === 0) return
  event.preventDefault()
  const all = [...(event.currentTarget.closest('tbody')?.querySelectorAll('button') ?? [])]
  const next = all[all.indexOf(event.currentTarget) + step]
  next?.focus()
  next?.click()
}

export function GradesStrip() {
  const t = useT(OWN)
  const session = useSession()
  const { pasted, lines, graded, shown } = useClassGrades()
  const who = useName(shown)
  if (lines === null)
    return (
      <Strip strong={t('noLinks')} note={t('staysHere')}>
        <Ink onClick={pasted.trim() === '' ? null : () => void gradeAll(session)}>{t('grade')}</Ink>
      </Strip>
    )
  const isDone = graded.length === lines.length
  const solved = graded.filter((row) => outcomeOf(row) === 'solvedIt').length
  const done = shown === null ? [] : actionsOf(shown).map((one) => t('actionAt', one))
  const watch = async ({ attempt: { run }, grade }: Graded): Promise<void> => {
    if (!run.ok || run.value === null || !grade.ok) return
    await session.load(run.value.recording, grade.value.begins)
    session.play(1)
  }
  const actions =
    [...done.slice(0, NAMED), ...(done.length > NAMED ? ['…'] : [])].join(', ') || t('didNothing')
  return (
    <Strip
      strong={isDone ? t('graded', { n: solved, of: lines.length }) : ''}
      said={!isDone && <span aria-hidden>{t('grading', { n: graded.length, of: lines.length })}</span>}
      note={shown === null ? t('clickRow') : t('onStage', { who, actions })}
      links={
        <>
          {shown !== null && (
            <button type="button" className={controls.link} onClick={() => void watch(shown)}>
              {t('fromStart')}
            </button>
          )}
          <button type="button" className={controls.link} onClick={() => change({ lines: null })}>
            {t('pasteMore')}
          </button>
        </>
      }
    >
      <Ink
        hint={t('pastedOrder')}
        onClick={isDone ? () => saveText('grades.csv', FOR_EXCEL + gradesCsv(graded)) : null}
      >
        <Download size={20} aria-hidden /> {t('saveCsv')}
      </Ink>
    </Strip>
  )
}

function actionsOf({ attempt: { run }, grade }: Graded): readonly { what: string; s: string }[] {
  if (!run.ok || !grade.ok) return []
  const { given, begins } = grade.value
  return (run.value?.recording.inputs.slice(given) ?? []).map(({ input, pos }) => ({
    what: inputText(input),
    s: secondsOf(Math.max(0, pos.at - begins.at)),
  }))
}
