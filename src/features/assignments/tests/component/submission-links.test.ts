import { expect, test } from 'vitest'

import { openPage, type Page } from '../../../../../tests/support/page/open-page.ts'
import {
  advanceTime,
  chooseFromMenu,
  clickButton,
  clickTab,
  fill,
  readTexts,
  runLine,
} from '../../../../../tests/support/page/user-actions.ts'
import { getSubmissionLink } from '../../../../../tests/support/released.ts'
import { defined } from '../../../../base/assert.ts'
import { parseHashParams, withHashParams } from '../../../../base/hash-params.ts'
import { ETCDSCOPE_VERSION } from '../../../../model/recording/recording.ts'
import { main } from '../../../../node/cli/main.ts'

const STILL = { reducedMotion: true }

const getExercise = (page: Page) => page.document.querySelector('[data-exercise]')

async function copyLink(page: Page, name: string): Promise<string> {
  await fill(page, page.getByLabelText('Your name'), 'Ada')
  await clickButton(page, name)
  return page.readClipboard()
}

/** Returns what a link says about its run, together with its row of `grade --json`. */
async function describeLink(link: string): Promise<object> {
  let out = ''
  await main(['grade', link, '--json'], { out: (text) => (out += text), err: () => undefined })
  const [row] = (JSON.parse(out) as { readonly solutions: readonly object[] }).solutions
  const keys = parseHashParams(link)
  return { ...row, stated: keys.get('version'), engine: keys.get('engine'), fingerprint: keys.get('expect') }
}

const SOLVED = {
  solved: true,
  replayDiffers: false,
  engine: ETCDSCOPE_VERSION,
  fingerprint: expect.stringMatching(/\d,solved$/) as string,
}
const UNSOLVED = { ...SOLVED, solved: false, fingerprint: expect.stringMatching(/,\d+$/) as string }

test('every link to an attempt has the exercise’s version, and a fingerprint that its replay matches', async () => {
  const page = await openPage('#exercise=rejected-vote', STILL)
  expect(page.hash).toBe('#exercise=rejected-vote')
  await runLine(page, 'crash n5')
  await runLine(page, 'etcdctl put city oslo')
  for (const link of [page.hash, page.api.link()])
    expect(await describeLink(link)).toMatchObject({ ...UNSOLVED, stated: '2' })
  await runLine(page, 'crash n3')
  await runLine(page, 'restart n5')
  await advanceTime(page, 6)
  const links = [page.hash, page.api.link(), await copyLink(page, 'Copy my solution')]
  await clickButton(page, 'Show everything')
  await chooseFromMenu(page, 'Share', 'Copy link')
  for (const link of [...links, await page.readClipboard()])
    expect(await describeLink(link)).toMatchObject({ ...SOLVED, stated: '2', note: null })
})

test('an assignment from the first release is solved today, and both of its submission links have a fingerprint', async () => {
  const story = parseHashParams(getSubmissionLink('a3395b0f', 'own-solved')).get('story') ?? ''
  const page = await openPage(`#story=${story}`, STILL)
  await clickButton(page, 'Begin')
  await page.call((api) => api.pause())
  await runLine(page, 'restart n1')
  await advanceTime(page, 5)
  await clickButton(page, 'Show everything')
  await clickTab(page, 'Task')
  expect(await describeLink(await copyLink(page, 'Copy a link to hand it in unsolved'))).toMatchObject({
    ...UNSOLVED,
    parts: [true, false],
  })
  await runLine(page, 'restart n2')
  await advanceTime(page, 3)
  expect(await describeLink(await copyLink(page, 'Copy submission link'))).toMatchObject(SOLVED)
})

test('a submission for a deleted exercise opens solved, and stays that exercise in its links and in Chinese', async () => {
  const page = await openPage(getSubmissionLink('a3395b0f', 'reported-wal-name'), STILL)
  expect(getExercise(page)).toHaveTextContent(
    /^Solved\. The name ends in 10.*This is version 1 of an exercise/,
  )
  expect(await describeLink(await copyLink(page, 'Copy my solution'))).toMatchObject({
    ...SOLVED,
    stated: '1',
  })
  await page.call((api) => api.show({ lang: 'zh' }))
  expect(getExercise(page)).toHaveTextContent(/十六进制.*第 1 版/)
  await page.reload()
  expect(getExercise(page)).toHaveAttribute('data-exercise', 'solved')
})

test('a submission opens on the version of its exercise, and the name alone on today’s', async () => {
  const page = await openPage(getSubmissionLink('a3395b0f', 'reported-rejected-vote'), STILL)
  expect(getExercise(page)).toHaveTextContent(/^Solved\..*This is version 1/)
  await page.goto(getSubmissionLink('41987584d', 'rejected-vote-copied'))
  expect(getExercise(page)).toHaveTextContent(/^Solved\./)
  expect(getExercise(page)).not.toHaveTextContent('This is version')
  await page.goto('#exercise=rejected-vote&version=1')
  expect(page.api.recording().config).not.toHaveProperty('paper')
  await page.goto('#exercise=rejected-vote')
  expect(page.api.recording().config).toHaveProperty('paper', true)
})

test.each(['reported-own-logs', 'lock-solved', 'Ada'])(
  'the old submission %s of an assignment opens solved',
  async (who) => {
    const page = await openPage(getSubmissionLink('a3395b0f', who), STILL)
    expect(page.getByTestId('task-status')).toHaveTextContent('Solved. It took')
  },
)

test('the grading screen gives each version its own table, and leaves a differing replay to the teacher', async () => {
  const page = await openPage('#create=grades', STILL)
  const today = (who: string): string => getSubmissionLink('41987584d', `rejected-vote-${who}`)
  const lines = [
    `Ada ${today('copied')}`,
    `Bo ${withHashParams(today('unsolved'), { expect: 'n1,9,99,solved' })}`,
    `Cy ${getSubmissionLink('a3395b0f', 'reported-rejected-vote')}`,
    `Di ${getSubmissionLink('a3395b0f', 'reported-wal-name')}`,
  ]
  await fill(page, page.getByLabelText(/^Paste the links/), lines.join('\n'))
  await clickButton(page, 'Grade')
  expect(page.getByTestId('task-status')).toHaveTextContent('3 of 4 solved it')
  expect(readTexts(page.getAllByRole('heading', { level: 3 })).map((text) => text.trim())).toEqual([
    'Get a vote rejected for a stale log',
    'Get a vote rejected for a stale log version 1, which has since changed or been removed',
    'Rotate the WAL at entry 16 version 1, which has since changed or been removed',
  ])
  expect(page.getByRole('row', { name: /^Bo/ })).toHaveTextContent(
    /^Boneeds review: the replay does not reach the goal/,
  )
  expect(page.getByRole('button', { name: '1 to review' })).toBeVisible()
  expect(page.queryByRole('button', { name: /not solved|not counted/ })).toBeNull()
})

test('the grading screen tells two homeworks apart, reports lines without a link, and refuses too long a list', async () => {
  const page = await openPage('#create=grades', STILL)
  const tooLong = '#v=1\n'.repeat(5001)
  await fill(page, page.getByLabelText(/^Paste the links/), tooLong)
  await clickButton(page, 'Grade')
  expect(page.getByTestId('task-status')).toHaveTextContent('A class list has at most 5000 rows.')
  expect(page.getByLabelText(/^Paste the links/)).toHaveValue(tooLong)
  const [one, other] = ['a3395b0f', '41987584d'].map((commit) => getSubmissionLink(commit, 'Ada'))
  await fill(page, page.getByLabelText(/^Paste the links/), `Name\tLink\nAda\t${one}\nAda\t${other}\n张三\t`)
  await clickButton(page, 'Grade')
  expect(page.getByTestId('task-status')).toHaveTextContent('2 of 3 solved it')
  expect(readTexts(page.getAllByRole('heading', { level: 3 })).slice(0, 2)).toEqual([
    expect.stringContaining('Elect the right leader task id logs-383441'),
    expect.stringContaining('Elect the right leader task id logs-224186'),
  ])
  expect(page.getByText('Skipped 1 line without a submission')).toBeVisible()
  expect(page.getByRole('row', { name: /^张三/ })).toHaveTextContent('line 4 has no submission link')
})

test('files are added to the class list, and the assignment’s own link needs review', async () => {
  const page = await openPage('#create=grades', STILL)
  const link = getSubmissionLink('41987584d', 'Ada')
  const { File } = page.window
  const mail = `From: Ada <a@x.example>\r\nContent-Transfer-Encoding: base64\r\n\r\n${btoa(link)}`
  const chat = '[10:32] Grace: #exercise=pre-vote'
  await page.user.upload(
    defined(page.document.querySelector<HTMLElement>('input[type=file]'), 'a file picker'),
    [new File([mail], 'ada.eml'), new File([chat], 'chat.txt')],
  )
  await page.runUntil(() => page.getByLabelText<HTMLTextAreaElement>(/^Paste the links/).value !== '')
  await clickButton(page, 'Grade')
  expect(page.getByRole('row', { name: /^Ada/ })).toHaveAttribute('data-outcome', 'solved')
  expect(page.getByRole('row', { name: /Grace/ })).toHaveAttribute('data-outcome', 'review')
})
