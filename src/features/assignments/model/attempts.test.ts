import { expect, test } from 'vitest'

import { err } from '../../../base/result.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { parseEntry } from '../tests/sample-assignment.ts'
import { gradeClassListEntry, parseStudentSubmission } from './attempts.ts'
import { formatGradesCsv } from './grade-formats.ts'
import { buildGradeRows } from './grade-rows.ts'

const LINK = 'https://x.example/#v=1&exercise=n3-leads'

async function readRow(text: string) {
  return buildGradeRows([{ attempt: parseStudentSubmission(await parseEntry(text)), grade: err('') }])[0]
}

test('the name in the link names its row, without control characters, and the label only if there is none', async () => {
  expect(await readRow(`Bo ${LINK}&by=${encodeURIComponent('李 \u001b[1A')}`)).toMatchObject({
    who: '李  [1A',
    labels: ['Bo'],
  })
  expect(await readRow(`Bo ${LINK}${','.repeat(100_000)}`)).toMatchObject({ who: 'Bo', link: LINK })
})

test.each([
  ['Núñez José', 'Jose Nunez', false],
  ['"Núñez, José"', 'José', false],
  ['王 小明', '王小明', false],
  ['s123@x.example', 'Ada', false],
  ['小明 王', '王小明', false],
  ['al99@x.example Ada Lovelace', 'Ada Lovelace 2027001', false],
  ['al99@x.example Ada Lovelace', 'al99@x.example', false],
  ['s2027001 Ada', 'Ada Lovelace', false],
  ['2027001 王小明', '王小明2027001', false],
  ['ada.lovelace@x.example', 'Ada Lovelace', false],
  ['Ada Lovelace', 'ada1815', false],
  ['Bo Li', 'ada1815', true],
  ['Student 2', 'Student 1', true],
  ['s124', 's123', true],
  ['王丽娜', '王丽', true],
  ['bo@example.org', 'Ada Lovelace', true],
  ['Tom Li', 'Tom Lee', true],
  ['Alice', 'Li', true],
  ['王小红', '王小明', true],
])(
  'a spreadsheet’s %s, who hands in the link of %s, is another student: %s',
  async (listed, signed, isOther) => {
    const row = await readRow(`Name,Link\n${listed},${LINK}&by=${encodeURIComponent(signed)}`)
    expect(row?.review.some(({ reason }) => reason === 'two-names')).toBe(isOther)
  },
)

test("an assignment's ID depends on its text, not on how the link encodes it", async () => {
  const [one, padded, other] = await Promise.all(
    [compressTextForUrl('# A'), `${compressTextForUrl('# A')}AAAAAAAA`, compressTextForUrl('# B')].map(
      async (id) => parseStudentSubmission(await parseEntry(`#story=${id}`)).task,
    ),
  )
  expect([padded === one, other === one]).toEqual([true, false])
})

test('no CSV cell is a formula, whether cells are split on commas or semicolons', async () => {
  const graded = await Promise.all(
    [`=1+1 ${LINK}`, `Bo;=1+1 ${LINK}&x=;@A1`, `${LINK}&by=a%0D-1;%22%2B1`].map(async (line) => ({
      attempt: parseStudentSubmission(await parseEntry(line)),
      grade: err(''),
    })),
  )
  const cells = formatGradesCsv(buildGradeRows(graded)).split(/[,;\r\n\t]/)
  expect(cells.filter((cell) => /^["\s]*[=+@-]/.test(cell))).toEqual([])
})

test('an exception while grading becomes an error result for that link', async () => {
  const { grade } = await gradeClassListEntry(await parseEntry(LINK), () => {
    throw new Error('broken')
  })
  expect(grade).toEqual(err('Error: broken'))
})

test.each([
  ['', true],
  ['&by=Ada', false],
])('a link that ends in %j and occurs with and without a label needs review: %s', async (by, isInDoubt) => {
  const row = await readRow(`Ada  10:32\n${LINK}${by}\nBo: how did you get this? ${LINK}${by}`)
  expect(row?.review.some(({ reason }) => reason === 'unlabeled')).toBe(isInDoubt)
})
