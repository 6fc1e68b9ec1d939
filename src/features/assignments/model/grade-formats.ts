/** Prints the rows of grades as text, CSV and JSON, always in English. */
import { sanitizeText } from './attempts.ts'
import { describeDiffers, describeProblem, describeStudent, listNotes, type GradeRow } from './grade-rows.ts'
import { GRADE_TEXTS as TEXTS } from './grade-texts.ts'

/** Byte order mark, without which Excel does not read a CSV file as UTF-8. */
const UTF8_BOM = '\ufeff'

/** Formats a row as one line for a terminal. */
export function formatGradeLine(row: GradeRow): string {
  const result = [...describeGrade(row), ...listNotes(row, TEXTS)].join('; ')
  const line = `${describeStudent(row, TEXTS).padEnd(38)} ${(row.exercise ?? '').padEnd(24)} ${result}`
  return `${sanitizeText(line)}\n`
}

function describeGrade({ status, seconds, actions, goals, parts }: GradeRow): readonly string[] {
  const count = `${actions} ${actions === 1 ? 'action' : 'actions'}`
  const met = goals.filter((_, i) => parts[i] === true).map(({ text }) => text)
  if (status === 'solved') return [`solved after ${seconds?.toFixed(1)} s in ${count}`]
  if (status === 'partial') return [`not solved (${count})`, `met: ${met.join(', ')}`]
  return status === 'unsolved' ? [`not solved (${count})`] : []
}

/** Returns a row of `grade --json`, whose fields are documented in docs/teaching.md. */
export function toGradeJson(row: GradeRow): object {
  const { who, labels, line, link, exercise, status, at, seconds, actions, differs, parts, version } = row
  return {
    who,
    labels,
    line,
    link,
    exercise,
    status,
    solved: status === 'solved',
    review: row.review.map(({ reason }) => reason),
    at,
    seconds,
    actions,
    differs,
    parts,
    sameRunAs: row.sameRunAs && describeStudent(row.sameRunAs, TEXTS),
    problem: describeProblem(row, TEXTS),
    version,
    replayDiffers: row.replayDiffers,
    note: listNotes(row, TEXTS).join('; ') || null,
  }
}

/** Formats grades as CSV, with one column per goal condition. `solved` is empty for a row that needs review. */
export function formatGradesCsv(rows: readonly GradeRow[]): string {
  const conditions = [...new Set(rows.flatMap(({ goals }) => goals.map(({ text }) => text)))]
  const columns: readonly (readonly [string, (row: GradeRow) => string | number | boolean | null])[] = [
    ['name', ({ who }) => who],
    ['task', ({ title }) => title],
    ['solved', ({ status }) => (status === 'review' ? null : status === 'solved')],
    ['seconds', ({ seconds }) => seconds],
    ['actions', ({ actions }) => actions],
    ...conditions.map(
      (condition) =>
        [
          condition,
          ({ goals, parts }: GradeRow) => parts[goals.findIndex(({ text }) => text === condition)] ?? null,
        ] as const,
    ),
    [
      'not counted because',
      (row) => (row.status === 'missing' ? describeProblem(row, TEXTS) : describeDiffers(row, TEXTS)),
    ],
    ['same run as', ({ sameRunAs }) => sameRunAs && describeStudent(sameRunAs, TEXTS)],
    ['task id', ({ exercise }) => exercise],
    ['link', ({ link }) => link],
    ['version', ({ version }) => version],
    ['note', (row) => listNotes(row, TEXTS).join('; ')],
    ['status', ({ status }) => status],
    ['label', ({ labels }) => labels.join(' / ')],
    ['line', ({ line }) => line],
  ]
  const table = [
    columns.map(([heading]) => heading),
    ...rows.map((row) => columns.map(([, read]) => String(read(row) ?? ''))),
  ]
  return UTF8_BOM + table.map((cells) => `${cells.map(formatCell).join()}\n`).join('')
}

function formatCell(text: string): string {
  // Prevent formula injection, including in spreadsheets that split cells on semicolons.
  const plain = sanitizeText(text).replaceAll(/(^|;)(?=[ "]{0,9}[=+@-]|[ "]{10})/g, "$1'")
  return /[",;]/.test(plain) ? `"${plain.replaceAll('"', '""')}"` : plain
}
