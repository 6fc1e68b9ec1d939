import { times, type DrawQuestion } from './question-page.ts'

const COLORS = ['red', 'blue', 'green', 'pink', 'white']

/** A key was put and deleted; now it is put again. */
export const whichVersion: DrawQuestion = (rng) => {
  const done: string[] = ['put']
  while (done.length < 3 + rng.below(3)) done.push(done.at(-1) === 'put' && rng.chance(1, 3) ? 'del' : 'put')
  const puts = done.filter((verb) => verb === 'put').length + 1
  const version = done.slice(done.lastIndexOf('del') + 1).length + 1
  // Deletions forgotten; counted from nothing, or the revision taken for the version.
  const other = version > 1 && rng.chance(1, 2) ? version - 1 : done.length + 2
  const choices = threeOf(version, puts, other, version + 1, version + 2)
  const history = `\`${done.join(', ')}\``
  return {
    before: [
      'set members=1',
      'wait until everybody is up',
      ...done.map((verb, i) =>
        verb === 'put' ? `etcdctl put color ${COLORS[i] ?? 'grey'}` : 'etcdctl del color',
      ),
      'show life color',
    ],
    after: ['etcdctl put color black', `check version of color = ${version}`],
    right: choices.indexOf(version),
    words: {
      en: {
        given: `color has had ${history}, in this order. Now it is put again.`,
        asked: 'Which version will it have?',
        choices,
        told: 'It has version {version of color}: a deletion makes the version begin anew. The revision is {revision}, and never begins anew.',
      },
      zh: {
        given: `color 依次经过了 ${history}。现在再 put 一次。`,
        asked: '它会是版本几？',
        choices,
        told: '版本 {version of color}：删掉以后从头数起。修订号是 {revision}，它只增不减。',
      },
    },
  }
}

/** Entries that a single member has before anybody writes. */
const OWN_ENTRIES = 4

/** A new file of the write-ahead log was begun. Its name tells the entry. */
export const firstEntry: DrawQuestion = (rng) => {
  // From sixteen on the two ways to read it differ.
  const first = rng.between(17, 41)
  const hex = first.toString(16)
  const asTens = /^\d+$/.test(hex) ? Number(hex) : first - 10
  const choices = threeOf(first, asTens, first + (rng.chance(1, 2) ? 1 : -1), first + 2)
  return {
    before: [
      'set members=1',
      'set walSegmentBytes=6000',
      'wait until everybody is up',
      'wait 300ms',
      ...times(first - OWN_ENTRIES - 2, 'etcdctl put color red'),
      // This one fills the file.
      `etcdctl put picture ${'x'.repeat(5000)}`,
      'show nothing',
    ],
    after: [
      'etcdctl put color blue',
      `check entry of color=blue = ${first} and first entry of the newest log file of n1 = ${first}`,
      'show disk n1',
    ],
    right: choices.indexOf(first),
    words: {
      en: {
        given: 'A new log file is called {newest log file of n1}.',
        asked: 'With which entry does it begin?',
        choices,
        told: `It begins with entry {entry of color=blue}. The second half of its name is that number, and \`${hex}\` is hexadecimal.`,
      },
      zh: {
        given: '新的日志文件叫 {newest log file of n1}。',
        asked: '它从哪个条目开始？',
        choices,
        told: `从条目 {entry of color=blue} 开始：文件名的后半段就是它的编号，\`${hex}\` 是十六进制。`,
      },
    },
  }
}

/** The first three that differ, in rising order. */
function threeOf(...numbers: readonly number[]): readonly number[] {
  return [...new Set(numbers)].slice(0, 3).sort((a, b) => a - b)
}
