/** Homework from a table of logs is solved only by the student's own choice. */
import * as fc from 'fast-check'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { openPage, type Page } from '../../../../../tests/support/page/open-page.ts'
import { advanceTime, clickButton, fill, readInputs } from '../../../../../tests/support/page/user-actions.ts'
import { caseCount } from '../../../../../tests/support/scale.ts'
import { predictElections } from '../../../../model/raft-logs/elections.ts'
import { studentLogTable } from '../../../../model/raft-logs/exercise.ts'

const CLASS_SEED = 877_229
/** Longer than any election timeout of these exercises. */
const LONG_WAIT_SECONDS = 101

const clickIfOffered = (name: string | RegExp) => async (page: Page) => {
  const [button] = page.queryAllByRole('button', { name })
  if (button?.matches(':disabled') === false) await page.user.click(button)
}

const MOVES: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  ...Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((name) => [name, clickIfOffered(`Campaign ${name}`)])),
  write: clickIfOffered('Write a key'),
  undo: clickIfOffered('Undo'),
  again: clickIfOffered(/^(Start|Try it) again$/),
  play: clickIfOffered('Play'),
  wait: (page) => advanceTime(page, 0.5),
  'wait long': (page) => advanceTime(page, LONG_WAIT_SECONDS),
  reload: (page) => page.reload().then(() => clickIfOffered('Begin')(page)),
}

const isSolved = (page: Page): boolean =>
  page.queryByRole('button', { name: 'Copy submission link' }) !== null

function findRightServer(student: string): string | undefined {
  const elections = predictElections(studentLogTable({ classSeed: CLASS_SEED, student }))
  return elections.find(({ wins, end }) => wins && end.term < 5)?.candidate
}

const attempt = fc.tuple(
  fc.constantFrom('Pam', 'Eve Adams', 'Ada', '李娜'),
  fc.array(fc.constantFrom(...Object.keys(MOVES)), { minLength: 6, maxLength: 8 }),
)

test.each<readonly [string, readonly string[]]>([
  // With timers, e would win Pam's election, and Eve's would be spoiled.
  ['Pam', ['a', 'undo', 'wait long']],
  ['Eve Adams', ['c', 'again', 'wait long']],
  ...(await fc.sample(attempt, { numRuns: caseCount(4) })),
])('%s solves the homework only with the right server: %j', async (student, moves) => {
  const page = await openPage(`#v=1&page=logs&class=${CLASS_SEED}&variant=2`)
  await fill(page, page.getByRole('textbox', { name: 'Your name' }), student)
  await clickButton(page, 'Get my table')
  await clickButton(page, 'Begin')
  const right = findRightServer(student)
  const listCandidates = () =>
    readInputs(page).flatMap((input) => (input.kind === 'campaign' ? input.member : []))
  const play = async (names: readonly (string | undefined)[]): Promise<void> => {
    for (const name of names) {
      await MOVES[name!]!(page)
      if (isSolved(page)) expect(listCandidates(), name).toEqual([right])
      for (const { name: member, role } of page.api.state().members)
        if (role !== 'follower') expect(listCandidates(), name).toContain(member)
    }
  }
  await play(moves)
  // Nothing that happened by itself stands in the way of the solution.
  await play([...(listCandidates().length > 0 ? ['again'] : []), right, 'wait', 'write', 'wait'])
  expect(isSolved(page)).toBe(true)
})

test.each([
  [
    'an assignment that 7fc877c15 made',
    readFileSync('tests/fixtures/released/7fc877c15/table-assignment.link', 'utf8').trim(),
  ],
  ['the course’s Figure 8', '#exercise=figure-8'],
])('no election starts by itself in %s', async (_, link) => {
  const page = await openPage(link, { reducedMotion: true })
  await clickIfOffered('Begin')(page)
  await advanceTime(page, LONG_WAIT_SECONDS)
  expect(new Set(page.api.state().members.map(({ role }) => role))).toEqual(new Set(['follower']))
})
