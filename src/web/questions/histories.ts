import { repeatLine, type QuestionGenerator } from './question-page.ts'

const COLORS = ['red', 'blue', 'green', 'pink', 'white']

/** Generates a quiz question: what version does a key have after a series of puts and deletes, and one more put? */
export const keyVersionQuestion: QuestionGenerator = (rng, texts) => {
  const done: string[] = ['put']
  while (done.length < 3 + rng.below(3)) done.push(done.at(-1) === 'put' && rng.chance(1, 3) ? 'del' : 'put')
  const puts = done.filter((verb) => verb === 'put').length + 1
  const version = done.slice(done.lastIndexOf('del') + 1).length + 1
  // Wrong answers model common mistakes: ignoring deletes, counting from 0, or confusing revision with version.
  const other = version > 1 && rng.chance(1, 2) ? version - 1 : done.length + 2
  const choices = threeChoices(version, puts, other, version + 1, version + 2)
  const history = `\`${done.join(', ')}\``
  return {
    before: [
      'set members=1',
      'wait until everybody is up',
      ...done.map((verb, i) =>
        verb === 'put' ? `etcdctl put color ${COLORS[i] ?? 'grey'}` : 'etcdctl del color',
      ),
      'show revisions n1 color',
    ],
    after: ['etcdctl put color black', `check version of color = ${version}`],
    correctIndex: choices.indexOf(version),
    text: texts.keyVersion({ history, choices }),
  }
}

/** The number of entries in a single-member cluster's log before any client writes. */
const BOOTSTRAP_ENTRIES = 4

/** Generates a quiz question: given the name of a new WAL segment, which entry does it start with? */
export const walFirstEntryQuestion: QuestionGenerator = (rng, texts) => {
  // Use an index above 16, so that its hex and decimal readings differ.
  const first = rng.between(17, 41)
  const hex = first.toString(16)
  const asTens = /^\d+$/.test(hex) ? Number(hex) : first - 10
  const choices = threeChoices(first, asTens, first + (rng.chance(1, 2) ? 1 : -1), first + 2)
  return {
    before: [
      'set members=1',
      'set walSegmentBytes=6000',
      'wait until everybody is up',
      'wait 300ms',
      ...repeatLine(first - BOOTSTRAP_ENTRIES - 2, 'etcdctl put color red'),
      // This write fills the segment.
      `etcdctl put picture ${'x'.repeat(5000)}`,
      'show nothing',
    ],
    after: [
      'etcdctl put color blue',
      `check entry of color=blue = ${first} and first entry of the newest log file of n1 = ${first}`,
      'show wal n1',
    ],
    correctIndex: choices.indexOf(first),
    text: texts.walFirstEntry({ choices, hex }),
  }
}

/** Returns the first three distinct numbers, in ascending order. */
function threeChoices(...numbers: readonly number[]): readonly number[] {
  return [...new Set(numbers)].slice(0, 3).sort((a, b) => a - b)
}
