import { Check, Download } from 'lucide-react'
import { useMemo, useState, type KeyboardEvent } from 'react'

import { formatSeconds } from '../../../base/text.ts'
import { useT, useTexts } from '../../../web/ui/kit/use-t.ts'
import { formatInputAsCommand } from '../../../model/input/input-line.ts'
import { useSession } from '../../../web/session/session-context.tsx'
import { type GradedSubmission, gradeClassListEntry, sanitizeText } from '../model/attempts.ts'
import { formatGradesCsv } from '../model/grade-formats.ts'
import {
  buildGradeRows,
  describeStudent,
  GRADE_STATUSES,
  listNotes,
  type GradeRow,
  type GradeStatus,
} from '../model/grade-rows.ts'
import {
  CLASS_LIST_LIMITS,
  parseClassList,
  type ClassList,
  type ClassListRefusal,
} from '../model/class-list.ts'
import type { SourceLine } from '../model/mail-source.ts'
import { ClassListField } from './ClassListField.tsx'
import controls from '../../../web/ui/kit/controls.module.css'
import { PrimaryButton, EditorPanelFrame, downloadTextFile, EditorStatusStrip } from './EditorFrame.tsx'
import results from './Results.module.css'
import styles from './Authoring.module.css'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { err } from '../../../base/result.ts'
import type { Session } from '../../../web/session/session.ts'
import { loadStoryMarkdown } from '../../../story/guide/load-guide.ts'
import type { SubmittedRun } from '../../../story/exercise.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import { createDraftStore } from './draft-store.ts'
import { formatUserError } from '../../../model/errors/user-error-text.ts'
import { CLUSTER_VIEW, LOGS_VIEW } from '../../../model/view.ts'

const NO_GRADES: ClassGrades = { pasted: '', list: null, rows: [], shown: null }

// The list has students' names, which the next user of a shared computer must not find.
const { useDraft: useStudentGrades } = createDraftStore({
  name: 'links',
  empty: NO_GRADES,
  fields: ['pasted'],
  lasts: () => 'tab',
  fileName: 'class-list.txt',
})

const change = useStudentGrades.setState
const MAX_LISTED_ACTIONS = 8
const MAX_OPEN_SKIPPED = 3
/** Number of rows visible without scrolling. Longer tables get a search field. */
const VISIBLE_ROWS = 12

export function GradingPanel() {
  const t = useT('authoring')
  const { pasted, list, rows: all } = useStudentGrades()
  const classes = Map.groupBy(all, (row) => JSON.stringify([row.exercise, archivedVersionOf([row])]))
  const sorted = [...classes].sort(([, a], [, b]) => b.length - a.length)
  const headings = new Map(
    sorted.map(([, rows]) => [rows, JSON.stringify([titleOf(rows), archivedVersionOf(rows)])]),
  )
  const sharesTitle = (rows: GradeRow[]): boolean =>
    titleOf(rows) !== undefined &&
    [...headings.values()].filter((one) => one === headings.get(rows)).length > 1
  return (
    <EditorPanelFrame title={t('gradeHead')}>
      {list === null ? (
        <ClassListField
          value={pasted}
          onChange={(update) => change((now) => ({ pasted: update(now.pasted) }))}
        />
      ) : (
        <>
          <SkippedLines lines={list.skipped} />
          {sorted.map(([task, rows]) => (
            <AssignmentResults key={task} sharesTitle={sharesTitle(rows)} rows={rows} />
          ))}
        </>
      )}
    </EditorPanelFrame>
  )
}

function SkippedLines({ lines }: { readonly lines: readonly SourceLine[] }) {
  const t = useT('authoring')
  const texts = useTexts('grades')
  const text = useMemo(
    () => lines.map((one) => `${texts.line({ n: one.line })}\t${sanitizeText(one.text)}`).join('\n'),
    [lines, texts],
  )
  return (
    lines.length > 0 && (
      <details className={results.skipped} open={lines.length <= MAX_OPEN_SKIPPED}>
        <summary>{t('skipped', { n: lines.length })}</summary>
        <p>{text}</p>
      </details>
    )
  )
}

function titleOf(rows: readonly GradeRow[]): string | undefined {
  return rows.find(({ title }) => title !== null)?.title ?? undefined
}

/** Returns the version of the exercise that the rows attempt, or undefined unless it is an earlier one. */
function archivedVersionOf([row]: readonly GradeRow[]): number | undefined {
  return row?.isEarlierVersion === true ? (row.version ?? undefined) : undefined
}

/**
 * Results of one assignment: a summary bar and a row per submission. If another assignment has the same title,
 * its ID tells them apart.
 */
function AssignmentResults({
  sharesTitle,
  rows,
}: {
  readonly sharesTitle: boolean
  readonly rows: readonly GradeRow[]
}) {
  const t = useT('authoring')
  const [only, setOnly] = useState<GradeStatus | null>(null)
  const [search, setSearch] = useState('')
  const isListed = ({ status, who, labels }: GradeRow): boolean =>
    (only ?? status) === status &&
    [who, ...labels].some((text) => text.toLowerCase().includes(search.trim().toLowerCase()))
  const goals = rows.find(({ title }) => title !== null)?.goals ?? []
  const version = archivedVersionOf(rows)
  return (
    <div>
      <h3>
        {titleOf(rows) ?? t('unread')}{' '}
        {sharesTitle && <small>{t('taskId', { id: rows[0]?.exercise ?? '' })}</small>}
        {version !== undefined && <small>{t('archivedVersion', { version })}</small>}
      </h3>
      <div className={results.outcomes}>
        {GRADE_STATUSES.map((outcome) => {
          const those = rows.filter((row) => row.status === outcome)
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
                  {those.map((_, index) => (
                    <i key={index} />
                  ))}
                </span>
                <b>{those.length}</b> {t(`status-${outcome}`)}
              </button>
            )
          )
        })}
      </div>
      <table className={results.grades}>
        <thead>
          <tr>
            <th>
              {rows.length > VISIBLE_ROWS ? (
                <input
                  type="search"
                  className={styles.field}
                  aria-label={t('findName')}
                  placeholder={t('findName')}
                  value={search}
                  onChange={({ target }) => setSearch(target.value)}
                />
              ) : (
                t('who')
              )}
            </th>
            {goals.map((goal, index) => (
              <th key={index} title={goal.label}>
                {getLanguagePack(t.lang).formatGoal(goal)}
              </th>
            ))}
            <th>{t('at')}</th>
            <th>{t('actions')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(
            (row, index) => isListed(row) && <SubmissionRow key={index} row={row} goals={goals.length} />,
          )}
        </tbody>
      </table>
      {rows.some(({ status }) => status === 'partial' || status === 'unsolved') && (
        <p className={results.creditNote}>{t('creditNote')}</p>
      )}
    </div>
  )
}

/** A row's name and grade with its notes, which take the place of a grade that it does not have. */
function SubmissionRow({ row, goals }: { readonly row: GradeRow; readonly goals: number }) {
  const t = useT('authoring')
  const texts = useTexts('grades')
  const session = useSession()
  const { grade, attempt } = row.submission
  const isShown = useStudentGrades(({ shown }) => shown?.submission === row.submission)
  const name = describeStudent(row, texts)
  // The table's heading has the version.
  const notes = listNotes({ ...row, isEarlierVersion: false }, texts).map((note, index) => (
    <small key={index}>{note}</small>
  ))
  const hasGrade = row.status === 'solved' || row.status === 'partial' || row.status === 'unsolved'
  const run = attempt.run.ok && grade.ok ? attempt.run.value : null
  const show = (): void => {
    if (run === null || !grade.ok) return
    const { at, closest, begins, actions } = grade.value
    // If no part of the goal was reached, the end of the run is the most informative moment.
    const last = actions > 0 && closest !== null && !closest.parts.includes(true) ? run.until : null
    change({ shown: row })
    session.pause()
    // A run that starts from a table of logs is shown as its student saw it.
    const hasTable = run.recording.config.logs !== undefined
    session.setView({ stage: hasTable ? LOGS_VIEW : CLUSTER_VIEW, showsNotation: hasTable })
    void session.load(
      run.recording,
      at ??
        (row.replayDiffers ? run.expect?.at : last) ??
        closest?.pos ??
        (grade.value.differs.length > 0 ? null : begins),
    )
  }
  return (
    <tr aria-current={isShown || undefined} data-outcome={row.status} onClick={show}>
      <th scope="row">
        {run === null ? (
          name
        ) : (
          <button type="button" onKeyDown={handleArrowKeys}>
            {name}
          </button>
        )}
        {hasGrade && notes}
      </th>
      {!hasGrade ? (
        <td colSpan={goals + 2} className={results.why}>
          {notes}
        </td>
      ) : (
        <>
          {Array.from({ length: goals }, (_, index) => (
            <td key={index}>
              {row.parts[index] === true ? (
                <Check size={16} role="img" aria-label={t('met')} />
              ) : (
                <span role="img" aria-label={t('unmet')}>
                  –
                </span>
              )}
            </td>
          ))}
          <td>{row.seconds !== null && t('seconds', { s: row.seconds.toFixed(1) })}</td>
          <td>{row.actions}</td>
        </>
      )}
    </tr>
  )
}

/** Moves through the submissions with the up and down arrow keys. */
function handleArrowKeys(event: KeyboardEvent<HTMLButtonElement>): void {
  const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
  if (step === 0) return
  event.preventDefault()
  const all = [...(event.currentTarget.closest('tbody')?.querySelectorAll('button') ?? [])]
  const next = all[all.indexOf(event.currentTarget) + step]
  next?.focus()
  next?.click()
}

export function GradingStrip() {
  const t = useT('authoring')
  const session = useSession()
  const texts = useTexts('grades')
  const { pasted, list, rows, shown } = useStudentGrades()
  const [refused, setRefused] = useState<{ readonly pasted: string; readonly why: ClassListRefusal } | null>(
    null,
  )
  const start = async (): Promise<void> => {
    const parsed = await parseClassList(pasted)
    if (parsed.ok) await gradeAllSubmissions(session, parsed.value)
    else setRefused({ pasted, why: parsed.error })
  }
  if (list === null)
    return (
      <EditorStatusStrip
        headline={
          refused?.pasted !== pasted
            ? t('noLinks')
            : refused.why === 'broken-mail'
              ? t('brokenMail')
              : t(`too-many-${refused.why}`, { n: CLASS_LIST_LIMITS[refused.why] })
        }
        note={t('staysHere')}
      >
        <PrimaryButton onClick={pasted.trim() === '' ? null : () => void start()}>{t('grade')}</PrimaryButton>
      </EditorStatusStrip>
    )
  const total = list.entries.length
  const isDone = rows.length === total
  const solved = rows.filter(({ status }) => status === 'solved').length
  const toReview = rows.filter(({ status }) => status === 'review').length
  const done = shown === null ? [] : actionsOf(shown.submission).map((one) => t('actionAt', one))
  const watch = async ({ attempt: { run }, grade }: GradedSubmission): Promise<void> => {
    if (!run.ok || run.value === null || !grade.ok) return
    const loaded = session.load(run.value.recording, grade.value.begins)
    session.play(1)
    await loaded
  }
  const actions =
    [...done.slice(0, MAX_LISTED_ACTIONS), ...(done.length > MAX_LISTED_ACTIONS ? ['…'] : [])].join(', ') ||
    t('didNothing')
  return (
    <EditorStatusStrip
      headline={isDone ? t('graded', { n: solved, of: total }) : ''}
      detail={
        isDone ? (
          toReview > 0 && t('toReview', { n: toReview })
        ) : (
          <span aria-hidden>{t('grading', { n: rows.length, of: total })}</span>
        )
      }
      note={shown === null ? t('clickRow') : t('onStage', { who: describeStudent(shown, texts), actions })}
      links={
        <>
          {shown !== null && (
            <button type="button" className={controls.link} onClick={() => void watch(shown.submission)}>
              {t('fromStart')}
            </button>
          )}
          <button type="button" className={controls.link} onClick={() => change({ list: null })}>
            {t('pasteMore')}
          </button>
        </>
      }
    >
      <PrimaryButton
        hint={t('pastedOrder')}
        onClick={isDone ? () => downloadTextFile('grades.csv', formatGradesCsv(rows)) : null}
      >
        <Download size={20} aria-hidden /> {t('saveCsv')}
      </PrimaryButton>
    </EditorStatusStrip>
  )
}

function actionsOf({ attempt: { run }, grade }: GradedSubmission): readonly { what: string; s: string }[] {
  if (!run.ok || !grade.ok) return []
  const { given, begins } = grade.value
  return (run.value?.recording.inputs.slice(given) ?? []).map(({ input, pos }) => ({
    what: formatInputAsCommand(input),
    s: formatSeconds(Math.max(0, pos.at - begins.at)),
  }))
}

/** The submission links that a teacher has pasted, and the grades computed so far. */
interface ClassGrades {
  readonly pasted: string
  /** The list being graded, or null while the teacher is still pasting. */
  readonly list: ClassList | null
  readonly rows: readonly GradeRow[]
  /** The submission whose run is on the stage, or null. */
  readonly shown: GradeRow | null
}

/** Grades the pasted links one at a time, so that rows appear as they finish. Stops if the links are changed. */
async function gradeAllSubmissions(session: Session, list: ClassList): Promise<void> {
  const { getState, setState } = useStudentGrades
  const graded: GradedSubmission[] = []
  setState({ list, rows: [], shown: null })
  for (const entry of list.entries) {
    graded.push(await gradeClassListEntry(entry, (source, run) => gradeOf(session, source, run)))
    if (getState().list !== list) return
    setState({ rows: buildGradeRows(graded) })
  }
}

async function gradeOf(
  session: Session,
  source: StoryUrlRef,
  run: SubmittedRun | null,
): Promise<GradedSubmission['grade']> {
  const page = await loadStoryMarkdown(source, session.store.getState().view.lang)
  if (!page.ok) return page
  const response = await session.query({ kind: 'grade-attempt', text: page.value.text, run })
  return response.ok ? response : err(formatUserError(response.error))
}
