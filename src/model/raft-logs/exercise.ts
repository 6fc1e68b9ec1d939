import { Rng } from '../../base/rng.ts'
import {
  getEarlierVariantGoal,
  migrateVariantValue,
  VARIANT_VERSION,
} from '../../migrations/student-variant.ts'
import { predictElections, type LogEnd, type PredictedElection } from './elections.ts'
import {
  currentTermOf,
  majorityOf,
  type LogTable,
  compareLogs,
  logAfterAppend,
  formatLogTable,
} from './table.ts'

const NAMES = ['a', 'b', 'c', 'd', 'e']
/** Every random table has this entry as the first of its last term, so that a whole class has the same goal. */
const RANDOM_TABLE_TARGET = { index: 5, term: 5 }

/**
 * Returns a table that Raft can produce, in which exactly one server can be elected without the last term's entries, and
 * a server with a longer log cannot. Graders regenerate students' tables, so the output for a seed must not change.
 */
export function randomLogTable(rng: Rng): LogTable {
  for (;;) {
    const table = playRandomTerms(rng)
    if (isInteresting(table)) return table
  }
}

/** Plays the paper's Raft: in each term, an electable server appends entries and replicates some of its log. */
function playRandomTerms(rng: Rng): LogTable {
  let table: LogTable = NAMES.map((name) => ({ name, terms: [], isDown: false }))
  for (let term = 1; term <= RANDOM_TABLE_TARGET.term; term++) {
    const rows = table
    const leader = rng.pick(
      rows.filter(
        ({ terms }) =>
          rows.filter((voter) => compareLogs(terms, voter.terms) >= 0).length >= majorityOf(rows),
      ),
    )
    const log = [...leader.terms, ...Array.from({ length: 1 + rng.below(3) }, () => term)]
    table = rows.map((row) => {
      if (row === leader) return { ...row, terms: log }
      if (term > 1 && rng.chance(2, 3)) return row
      return { ...row, terms: logAfterAppend(row.terms, log.slice(0, 1 + rng.below(log.length))) }
    })
  }
  return table
}

function isInteresting(table: LogTable): boolean {
  if (!table.some(({ terms }) => terms.indexOf(RANDOM_TABLE_TARGET.term) + 1 === RANDOM_TABLE_TARGET.index))
    return false
  const others = predictElections(table).filter(({ end }) => end.term < RANDOM_TABLE_TARGET.term)
  const [winner, ...more] = others.filter(({ wins }) => wins)
  return winner !== undefined && more.length === 0 && others.some(({ end }) => end.index > winner.end.index)
}

/** An exercise on a table: to pick the right candidate at the first attempt. */
export interface LogExercise {
  /** The entry that the new leader must overwrite. If null, any leader will do. */
  readonly erases: LogEnd | null
  /** The lines of the exercise's `lab` block, including its goal. */
  readonly lines: readonly string[]
}

/** Identifies one student's table. */
export interface StudentVariant {
  readonly classSeed: number
  readonly student: string
}

/** Identifies one student's exercise: the table, and the version of its goal. */
export interface VersionedVariant extends StudentVariant {
  readonly version: number
}

/**
 * Returns an exercise on a table, or null if no server can be elected. The entry to overwrite is one that is on a
 * majority, as in Figure 8 of the paper, or else the newest that can be lost.
 */
export function buildLogExercise(table: LogTable): LogExercise | null {
  const winners = predictElections(table).filter(({ wins }) => wins)
  if (winners.length === 0) return null
  const holders = ({ index, term }: LogEnd): LogTable =>
    table.filter(({ terms }) => terms[index - 1] === term)
  // A server that is down or in a later term does not accept the winner's entries.
  const canOverwrite = ({ candidate, term }: PredictedElection, entry: LogEnd): boolean =>
    holders(entry).every((row) => row.name !== candidate && !row.isDown && currentTermOf(table, row) <= term)
  const losable = table
    .flatMap(({ terms }) => terms.map((term) => ({ term, index: terms.indexOf(term) + 1 })))
    .sort((a, b) => b.term - a.term)
    .filter((entry) => winners.some((winner) => canOverwrite(winner, entry)))
  const erases = losable.find((entry) => holders(entry).length >= majorityOf(table)) ?? losable[0] ?? null
  return { erases, lines: formatExerciseLines(table, formatGoal(erases)) }
}

/** Returns a student's exercise. A whole class has the same goal. */
export function buildStudentExercise(variant: VersionedVariant): LogExercise {
  const goal = getEarlierVariantGoal(variant.version) ?? formatGoal(RANDOM_TABLE_TARGET)
  return { erases: RANDOM_TABLE_TARGET, lines: formatExerciseLines(studentLogTable(variant), goal) }
}

/** The term cannot stand for the number of elections, because several servers can campaign for the same one. */
function formatGoal(erases: LogEnd | null): string {
  const outcome =
    erases === null ? 'somebody leads' : `entry ${erases.index} of term ${erases.term} is overwritten`
  return `${outcome} and elections so far = 1`
}

function formatExerciseLines(table: LogTable, goal: string): readonly string[] {
  return [
    tableScript(table).trimEnd(),
    'set seed=1',
    'set electionMs=50000',
    'set manualElections=true',
    'wait 1ms',
    'show terms',
    `goal ${goal}`,
  ]
}

/** Returns a student's table. Case and spacing in the name make no difference. */
export function studentLogTable({ classSeed, student }: StudentVariant): LogTable {
  return randomLogTable(Rng.fromSeed(classSeed).fork(normalizeStudentName(student)))
}

function normalizeStudentName(name: string): string {
  return name.normalize('NFKC').toLowerCase().replaceAll(/\s/g, '')
}

/** Returns the front matter line that marks a page as one student's variant. */
export function formatStudentVariant({ version, classSeed, student }: VersionedVariant): string {
  return `variant: v${version} ${classSeed} ${student.replaceAll(/\s+/g, ' ').trim()}`
}

/**
 * If a page claims to be a student's variant, returns it with the page that such a student must have solved. That page
 * is regenerated from the seed and the name, so editing the link cannot make the exercise easier. Returns null for the
 * version of a later release, whose goal is unknown.
 */
export function regenerateStudentVariant(
  page: string,
): (VersionedVariant & { readonly page: string }) | null {
  const [, value = ''] = /^---\n(?:by: .*\n)?variant: (.*)\n/.exec(page) ?? []
  const [, version, seed, student] =
    /^v([1-9]\d{0,3}) (\d{1,9}) (.{1,80})$/.exec(migrateVariantValue(value)) ?? []
  if (student === undefined || Number(version) > VARIANT_VERSION) return null
  const variant = { version: Number(version), classSeed: Number(seed), student }
  const title = /^# .{1,60}/m.exec(page)?.[0] ?? '# Raft logs'
  const { lines } = buildStudentExercise(variant)
  return { ...variant, page: [title, '', '```lab', ...lines, '```', '', 'Solve it.', ''].join('\n') }
}

/** Returns a lab script that starts a cluster from a table's logs. */
export function tableScript(table: LogTable): string {
  return `set logs="${formatLogTable(table, '; ')}"\n`
}
