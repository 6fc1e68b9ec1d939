import { sha256 } from '@noble/hashes/sha2.js'

import { utf8 } from '../../base/bytes.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import { parsePos } from '../position-text.ts'
import { comparePos, endOf, LONGEST_RUN, type Pos } from '../position.ts'
import { addressProblemText } from '../recording/address-problem.ts'
import { decodeRecording } from '../recording/decode-recording.ts'
import type { Recording } from '../recording/recording.ts'
import { linkedText } from './guide.ts'
import type { StorySource } from './source.ts'
import type { Grade } from './story.ts'

/** A solution may need a moment after the last thing that was done. */
const AFTER_LAST_INPUT = 10_000_000

/** Letters of a student's name. */
export const MOST_NAME = 80

/** A line that a teacher has pasted: a link, or a name and a link. */
export interface Attempt {
  readonly who: string
  readonly link: string
  readonly source: StorySource | null
  /** Ours by its name; somebody's own by a mark of its text, so that a task that was made easier is another one. '' for none. */
  readonly task: string
  /** null: the link holds only the task, and nothing was done. */
  readonly run: Result<AttemptedRun | null>
}

export interface AttemptedRun {
  readonly recording: Recording
  readonly until: Pos
}

/** What became of it, on the page as on the command line. */
export interface Graded {
  readonly attempt: Attempt
  readonly grade: Result<Grade>
}

/** The link may stand before or behind the name, and in a row of a spreadsheet. Without a name the one in the link counts. */
export function readAttempt(line: string): Attempt {
  const words = line.split(/[\s"<>]+/)
  const named = words.findIndex((word) => /[#&](?:story|exercise|drill)=/.test(word))
  const [word = ''] = words.splice(named < 0 ? words.findLastIndex((one) => one.includes('#')) : named, 1)
  const hash = Math.max(0, word.indexOf('#'))
  const begins = Math.max(word.lastIndexOf(',', hash), word.lastIndexOf(';', hash)) + 1
  const link = withoutEnds(word.slice(begins))
  const keys = new URLSearchParams(link.slice(link.indexOf('#') + 1).replaceAll('+', '%2B'))
  const kind = (['exercise', 'drill', 'story'] as const).find((key) => keys.has(key))
  const source = kind === undefined ? null : { kind, id: keys.get(kind) ?? '' }
  const run = source === null ? refuse('the link names no exercise') : runOf(keys.get('r'), keys.get('t'))
  const who = withoutEnds([...words, word.slice(0, begins)].join(' ')) || (keys.get('by') ?? '')
  return {
    who: printable(who.slice(0, MOST_NAME)),
    link,
    source,
    task: source === null ? '' : taskName(source),
    run,
  }
}

/** Without the blanks, commas and semicolons around it. */
function withoutEnds(text: string): string {
  const letters = text.split('')
  const isText = (letter: string): boolean => !' ,;'.includes(letter)
  return text.slice(letters.findIndex(isText), letters.findLastIndex(isText) + 1)
}

/** What a student has written moves no cursor, begins no row and turns no text around. */
export function printable(text: string): string {
  return text.replaceAll(/[\p{Cc}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]/gu, ' ')
}

/** Grades a line. `grade` may throw: that is this link's problem, and not the class's. */
export async function gradeLine(
  line: string,
  grade: (source: StorySource, run: AttemptedRun | null) => Promise<Result<Grade>> | Result<Grade>,
): Promise<Graded> {
  const attempt = readAttempt(line)
  const { source, run } = attempt
  if (!run.ok || source === null) return { attempt, grade: run.ok ? refuse('no link') : run }
  try {
    return { attempt, grade: await grade(source, run.value) }
  } catch (error) {
    return { attempt, grade: refuse(String(error)) }
  }
}

function runOf(r: string | null, t: string | null): Attempt['run'] {
  if (r === null) return ok(null)
  const decoded = decodeRecording(r)
  if (!decoded.ok) return refuse(addressProblemText(decoded.error))
  const at = t === null ? ok(null) : parsePos(t)
  if (!at.ok) return at
  const recording = decoded.value
  const last = recording.inputs.at(-1)?.pos ?? endOf(0)
  // Where its reader stood when he copied it, unless he had gone back.
  const until =
    at.value !== null && comparePos(at.value, last) > 0 ? at.value : endOf(last.at + AFTER_LAST_INPUT)
  return ok({ recording, until: until.at > LONGEST_RUN ? endOf(LONGEST_RUN) : until })
}

function taskName(source: StorySource): string {
  if (source.kind !== 'story') return printable(source.id.slice(0, MOST_NAME))
  const page = linkedText(source)
  const mark = sha256(utf8(page.ok ? page.value.text : source.id)).subarray(0, 10)
  return `own-${Array.from(mark, (byte) => byte.toString(16).padStart(2, '0')).join('')}`
}

/** From the task's beginning to its goal, as the page shows it; null where it was not solved. */
export function secondsTaken({ at, begins }: Grade): number | null {
  return at === null ? null : Number(((at.at - begins.at) / 1_000_000).toFixed(1))
}

const BROKEN_RULES: Readonly<Record<string, string>> = {
  start: 'it does not begin as the task does',
  cover: 'it needs more than a terminal',
  after: 'what others do was left out',
}

/** Why a run does not count, or could not be judged; '' when it counts. */
export function whyUncounted(grade: Result<Grade>): string {
  if (!grade.ok) return printable(grade.error)
  return grade.value.differs.map((key) => BROKEN_RULES[key] ?? `${printable(key)} was changed`).join(', ')
}

/**
 * For each run that an earlier line has sent already, down to the microsecond of every action: the place of that line. Two people hardly
 * do that by chance, unless both act while time stands still.
 */
export function sameRuns(all: readonly Graded[]): ReadonlyMap<Graded, number> {
  const first = new Map<string, number>()
  const same = new Map<Graded, number>()
  for (const [place, one] of all.entries()) {
    const {
      attempt: { task, run },
      grade,
    } = one
    if (!run.ok || !grade.ok || grade.value.actions === 0) continue
    const { given, actions } = grade.value
    const key = JSON.stringify([task, run.value?.recording.inputs.slice(given, given + actions)])
    const earlier = first.get(key)
    if (earlier === undefined) first.set(key, place)
    else same.set(one, earlier)
  }
  return same
}

/** A row for each, in their order, and a column for each condition of their goals. */
export function gradesCsv(all: readonly Graded[]): string {
  const conditions = [
    ...new Set(all.flatMap(({ grade }) => (grade.ok ? grade.value.goals.map(({ text }) => text) : []))),
  ]
  const same = sameRuns(all)
  const rows = all.map((row) => {
    const {
      attempt: { who, link, task },
      grade: result,
    } = row
    const earlier = same.get(row)
    const grade = result.ok ? result.value : null
    const met = (condition: string): boolean | undefined =>
      grade?.closest?.parts[grade.goals.findIndex(({ text }) => text === condition)]
    return [
      who,
      grade?.title ?? '',
      grade?.solved ?? false,
      (grade && secondsTaken(grade)) ?? '',
      grade?.actions ?? 0,
      ...conditions.map((condition) => met(condition) ?? ''),
      whyUncounted(result),
      earlier === undefined ? '' : all[earlier]?.attempt.who || `line ${earlier + 1}`,
      task,
      link,
    ]
  })
  const head = [
    'name',
    'task',
    'solved',
    'seconds',
    'actions',
    ...conditions,
    'not counted because',
    'same run as',
    'task id',
    'link',
  ]
  return [head, ...rows].map((row) => `${row.map((value) => cell(String(value))).join()}\n`).join('')
}

function cell(text: string): string {
  // What a spreadsheet would take for a formula stays text, also where it begins a new cell at each semicolon.
  const plain = printable(text).replaceAll(/(^|;)(?=[ "]{0,9}[=+@-]|[ "]{10})/g, "$1'")
  return /[",;]/.test(plain) ? `"${plain.replaceAll('"', '""')}"` : plain
}
