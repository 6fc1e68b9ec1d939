import { expect, test } from 'vitest'

import { refuse } from '../../base/result.ts'
import { encodeText } from '../recording/text-link.ts'
import { gradeLine, gradesCsv, readAttempt } from './attempts.ts'

const LINK = 'https://x.example/#v=1&exercise=n3-leads'

test.each([
  [`Ada L. ${LINK}`, 'Ada L.'],
  [`${LINK} Ada #12`, 'Ada #12'],
  [`"Ada","${LINK}"`, 'Ada'],
  [`Ada;${LINK};`, 'Ada'],
  [`Ada\t<${LINK}>`, 'Ada'],
  [`Bo ${LINK}${','.repeat(100_000)}`, 'Bo'],
])('a line is a name and a link, however it was pasted: %#', (line, who) => {
  expect(readAttempt(line)).toMatchObject({ who, link: LINK, task: 'n3-leads' })
})

test('the name in a link counts where the teacher has written none, and moves no cursor', () => {
  const link = `${LINK}&by=${encodeURIComponent('李 \u001b[1A')}`
  expect([link, `Bo ${link}`].map((line) => readAttempt(line).who)).toEqual(['李  [1A', 'Bo'])
})

test('a task is named by its text, not by the letters of its link', () => {
  const [one, padded, other] = [encodeText('# A'), `${encodeText('# A')}AAAAAAAA`, encodeText('# B')].map(
    (id) => readAttempt(`#story=${id}`).task,
  )
  expect([padded === one, other === one]).toEqual([true, false])
})

test('no cell is a formula, whether commas or semicolons part them', () => {
  const graded = [`=1+1 ${LINK}`, `Bo;=1+1 ${LINK}&x=;@A1`, `${LINK}&by=a%0D-1;%22%2B1`].map((line) => ({
    attempt: readAttempt(line),
    grade: refuse(''),
  }))
  const cells = gradesCsv(graded).split(/[,;\r\n\t]/)
  expect(cells.filter((cell) => /^["\s]*[=+@-]/.test(cell))).toEqual([])
})

test('a link whose grading throws has a row like the others', async () => {
  const { grade } = await gradeLine(LINK, () => {
    throw new Error('broken')
  })
  expect(grade).toEqual(refuse('Error: broken'))
})
