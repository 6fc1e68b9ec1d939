import { expect, test } from 'vitest'

import { err } from '../../../base/result.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { parseEntry } from '../tests/sample-assignment.ts'
import { gradeClassListEntry, formatGradesCsv, parseStudentSubmission } from './attempts.ts'

const LINK = 'https://x.example/#v=1&exercise=n3-leads'

test.each([
  [`Ada L. ${LINK}`, 'Ada L.'],
  [`${LINK} Ada #12`, 'Ada #12'],
  [`"Ada","${LINK}"`, 'Ada'],
  [`Ada;${LINK};`, 'Ada'],
  [`Ada\t<${LINK}>`, 'Ada'],
  [`Bo ${LINK}${','.repeat(100_000)}`, 'Bo'],
])('parses a name and a link from any pasted format: %#', async (line, studentName) => {
  expect(parseStudentSubmission(await parseEntry(line))).toMatchObject({
    studentName,
    link: LINK,
    task: 'n3-leads',
  })
})

test('falls back to the name in the link, with control characters removed', async () => {
  const link = `${LINK}&by=${encodeURIComponent('李 \u001b[1A')}`
  expect(
    (await Promise.all([link, `Bo ${link}`].map(parseEntry))).map(
      (entry) => parseStudentSubmission(entry).studentName,
    ),
  ).toEqual(['李  [1A', 'Bo (李  [1A)'])
})

test.each([
  ['Núñez José', 'José Núñez', null],
  ['"Núñez, José"', 'José Núñez', null],
  ['王 小明', '王小明', null],
  ['Tom Li', 'Tom Lee', 'Tom Lee'],
])('listed as %s and signed as %s, the second name shown is %s', async (listed, signed, signedAs) => {
  const entry = await parseEntry(`${listed} ${LINK}&by=${encodeURIComponent(signed)}`)
  expect(parseStudentSubmission(entry)).toMatchObject({ signedAs })
})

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
  const cells = formatGradesCsv(graded).split(/[,;\r\n\t]/)
  expect(cells.filter((cell) => /^["\s]*[=+@-]/.test(cell))).toEqual([])
})

test('an exception while grading becomes an error result for that link', async () => {
  const { grade } = await gradeClassListEntry(await parseEntry(LINK), () => {
    throw new Error('broken')
  })
  expect(grade).toEqual(err('Error: broken'))
})
