/** The rows of a class's grades. The page's table, the terminal's text, the CSV and the JSON all print these. */
import { formatSeconds } from '../../../base/text.ts'
import { formatPos } from '../../../model/position.ts'
import type { GoalText } from '../../../story/exercise.ts'
import { sanitizeText, type GradedSubmission } from './attempts.ts'
import type { GradeTexts, ReviewReason } from './grade-texts.ts'

/** Two students can hit the same microsecond once, in slow motion, but not twice. */
const MIN_FREELY_TIMED_ACTIONS = 2

/** `invalid` is a run that does not count, and `missing` a student without a link. */
export const GRADE_STATUSES = ['solved', 'review', 'partial', 'unsolved', 'invalid', 'missing'] as const
export type GradeStatus = (typeof GRADE_STATUSES)[number]

export interface GradeRow {
  /** The name in the link, or else its labels. Empty if it has neither. */
  readonly who: string
  readonly labels: readonly string[]
  readonly line: number
  readonly link: string
  readonly status: GradeStatus
  /** Not empty exactly if the status is `review`. */
  readonly review: readonly { readonly reason: ReviewReason; readonly detail: string }[]
  /** The first row with the same run, unless this is that row. */
  readonly sameRunAs: Pick<GradeRow, 'who' | 'line'> | null
  /** The assignment's ID, or null if the link names none. */
  readonly exercise: string | null
  /** Null if the link could not be graded. */
  readonly title: string | null
  /** The version of the built-in exercise or the class's tables that it was graded against, or else null. */
  readonly version: number | null
  readonly isEarlierVersion: boolean
  readonly goals: readonly GoalText[]
  /** For each of `goals`, whether the run had earned it when it came closest to solving the assignment. */
  readonly parts: readonly boolean[]
  /** The position at which the replay reaches the goal, or null. */
  readonly at: string | null
  /** Simulated seconds from the start of the assignment to `at`. */
  readonly seconds: number | null
  readonly actions: number
  /** The rules and settings because of which the run does not count. */
  readonly differs: readonly string[]
  readonly replayDiffers: boolean
  /** Has the run, for the stage. */
  readonly submission: GradedSubmission
}

export function buildGradeRows(all: readonly GradedSubmission[]): readonly GradeRow[] {
  const keys = all.map(identifyRun)
  const byRun = Map.groupBy(all, (_, i) => keys[i] ?? i)
  return all.map((submission, i) => buildGradeRow(submission, byRun.get(keys[i] ?? i) ?? []))
}

/** `sameRuns` are all submissions with this run, including itself. */
function buildGradeRow(submission: GradedSubmission, sameRuns: readonly GradedSubmission[]): GradeRow {
  const { line, link, labels, task, version, isEarlierVersion } = submission.attempt
  const grade = submission.grade.ok ? submission.grade.value : null
  const review = link === '' ? [] : findReviewReasons(submission, sameRuns)
  const [first = submission] = sameRuns
  return {
    who: nameOf(submission),
    labels: labels.map(sanitizeText),
    line,
    link,
    status: review.length > 0 ? 'review' : getFinalStatus(submission),
    review,
    sameRunAs: first === submission ? null : { who: nameOf(first), line: first.attempt.line },
    exercise: task === '' ? null : task,
    title: grade?.title ?? null,
    version,
    isEarlierVersion: isEarlierVersion && grade !== null,
    goals: grade?.goals ?? [],
    parts: grade?.closest?.parts ?? [],
    at: grade?.at == null ? null : formatPos(grade.at),
    seconds: grade?.at == null ? null : Number(formatSeconds(grade.at.at - grade.begins.at)),
    actions: grade?.actions ?? 0,
    differs: grade?.differs ?? [],
    replayDiffers: grade?.replayDiffers ?? false,
    submission,
  }
}

function nameOf({ attempt: { names, labels } }: GradedSubmission): string {
  return names[0] ?? sanitizeText(labels.join(' / '))
}

function getFinalStatus({ grade }: GradedSubmission): GradeStatus {
  if (!grade.ok) return 'missing'
  const { solved, closest } = grade.value
  return solved
    ? 'solved'
    : closest === null
      ? 'invalid'
      : closest.parts.includes(true)
        ? 'partial'
        : 'unsolved'
}

function findReviewReasons(
  submission: GradedSubmission,
  sameRuns: readonly GradedSubmission[],
): GradeRow['review'] {
  const { attempt, grade } = submission
  const { names, labels, isLabelName, occursUnlabeled, isCutOff, run } = attempt
  const who = nameOf(submission)
  const claimed = [...names, ...(isLabelName && labels.length === 1 ? labels : [])]
  const otherName = claimed.find((name) => !canBeSameName(name, who))
  // A text is the reason's detail.
  const found: Readonly<Record<ReviewReason, boolean | string>> = {
    'cut-off': isCutOff,
    'no-run': !isCutOff && grade.ok && run.ok && run.value === null,
    unreadable: !isCutOff && !grade.ok && grade.error,
    'two-labels': labels.length > 1,
    unlabeled: names.length === 0 && labels.length === 1 && occursUnlabeled,
    'two-names': otherName ?? false,
    'same-run': sameRuns.some((other) => nameOf(other) !== who),
    timer: grade.ok && grade.value.isSolvedByTimer,
    'replay-differs': grade.ok && grade.value.replayDiffers && !grade.value.solved,
  }
  return (Object.keys(found) as ReviewReason[]).flatMap((reason) => {
    const value = found[reason]
    return value === false ? [] : [{ reason, detail: value === true ? '' : sanitizeText(value) }]
  })
}

/**
 * Returns whether one name has all the words of the other, in any order, case, accents and spacing, and no other number.
 * Beside a name, a mail address or an ID such as `ada1815` is no word. Alone, its letters are the name.
 */
function canBeSameName(one: string, other: string): boolean {
  const [a, b] = [splitName(one), splitName(other)]
  const nests = (x: readonly string[], y: readonly string[]): boolean =>
    x.every((word) => y.includes(word)) || y.every((word) => x.includes(word))
  const spell = (words: readonly string[]): readonly string[] => [words.join(''), words.toReversed().join('')]
  const isRespaced = spell(a.words).some((text) => spell(b.words).includes(text))
  return nests(a.parts, b.parts) || (nests(a.numbers, b.numbers) && (isRespaced || nests(a.words, b.words)))
}

function splitName(name: string): Readonly<Record<'parts' | 'words' | 'numbers', readonly string[]>> {
  const plain = name.normalize('NFKD').toLowerCase().replaceAll(/\p{M}/gu, '')
  const parts = plain.replaceAll(/\p{Script=Han}+/gu, ' $& ').match(/[^\s,()]+/g) ?? []
  const words = parts.flatMap((part) => (/[\d@]/.test(part) ? [] : (part.match(/\p{L}+/gu) ?? [])))
  const ids = plain.replaceAll(words.length > 0 ? /\S{0,64}@\S{0,255}/g : /@\S{0,255}/g, '')
  // The letter of a student number, as in `s123`, is no name.
  return {
    parts,
    words: words.length > 0 ? words : (ids.match(/\p{L}{2,}/gu) ?? []),
    numbers: ids.match(/\d+/g) ?? [],
  }
}

/** Returns a key for a run's cluster and actions, to the microsecond, or null if two students can have them by chance. */
function identifyRun({ attempt: { task, run }, grade }: GradedSubmission): string | null {
  if (!run.ok || run.value === null || !grade.ok) return null
  const { given, actions, freelyTimedActions } = grade.value
  const { seed, config, inputs } = run.value.recording
  return freelyTimedActions < MIN_FREELY_TIMED_ACTIONS
    ? null
    : JSON.stringify([task, seed, config, inputs.slice(given, given + actions)])
}

/** Returns what to call a row: its student, or else its line. */
export function describeStudent({ who, line }: Pick<GradeRow, 'who' | 'line'>, texts: GradeTexts): string {
  return who || texts.line({ n: line })
}

/** Returns why a row has no grade yet, or null if its grade is final. */
export function describeProblem(row: GradeRow, texts: GradeTexts): string | null {
  if (row.status === 'missing') return texts.noLink({ n: row.line })
  const why = row.review.map(({ reason, detail }) => texts[reason]({ detail })).join('; ')
  return why === '' ? null : texts.review({ why })
}

/** Returns why a run does not count, or '' if it counts. */
export function describeDiffers({ differs }: GradeRow, texts: GradeTexts): string {
  return differs
    .map((key) =>
      key === 'start' || key === 'after'
        ? texts[`broke-${key}`]
        : texts.settingDiffers({ key: sanitizeText(key) }),
    )
    .join(', ')
}

/** Returns everything about a row in words, except its name and its grade. The problem is first. */
export function listNotes(row: GradeRow, texts: GradeTexts): readonly string[] {
  const { who, status, seconds, sameRunAs, version } = row
  return [
    describeProblem(row, texts),
    status === 'review' && seconds !== null && texts.reachesGoal({ s: seconds.toFixed(1), n: row.actions }),
    row.differs.length > 0 && texts.invalid({ why: describeDiffers(row, texts) }),
    sameRunAs !== null && texts.sameRun({ who: describeStudent(sameRunAs, texts) }),
    row.replayDiffers && texts.replayDiffers,
    row.isEarlierVersion && version !== null && texts.earlierVersion({ version }),
    ...(row.labels.join(' / ') === who ? [] : row.labels.map((label) => texts.label({ label }))),
  ].filter((note) => typeof note === 'string')
}
