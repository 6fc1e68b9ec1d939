import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { getSubmissionLink, listSubmissionSamples } from '../../../../../tests/support/released.ts'
import { withHashParams } from '../../../../base/hash-params.ts'
import { main } from '../../../../node/cli/main.ts'

async function grade(...argv: readonly string[]): Promise<{ readonly out: string; readonly exit: number }> {
  let out = ''
  const exit = await main(['grade', ...argv], { out: (text) => (out += text), err: () => undefined })
  return { out, exit }
}

async function gradeAsJson(line: string): Promise<object | undefined> {
  const { out } = await grade(line, '--json')
  return (JSON.parse(out) as { readonly solutions: readonly object[] }).solutions[0]
}

test.each(listSubmissionSamples())(
  '$who keeps the grade that $commit gave',
  async ({ commit, who, ...row }) => {
    expect(await gradeAsJson(`${who} ${row.link}`), commit).toMatchObject({
      ...row,
      labels: [who],
      replayDiffers: false,
    })
  },
)

test('a submission that an election timer has solved needs review', async () => {
  const sample = readFileSync('tests/fixtures/released/7fc877c15/timer-submission.json', 'utf8')
  const { link } = JSON.parse(sample) as { readonly link: string }
  expect(await gradeAsJson(link)).toMatchObject({ who: 'Pam', solved: false, review: ['timer'] })
  expect((await grade(link)).exit).toBe(1)
})

describe('the version of an exercise', () => {
  const first = getSubmissionLink('a3395b0f', 'rejected-vote-copied')
  const second = getSubmissionLink('41987584d', 'rejected-vote-copied')

  test('is told by the setup if the link has none, and an earlier one is reported in every format', async () => {
    const note = 'graded against version 1 of the exercise, which has since changed or been removed'
    expect(await gradeAsJson(first)).toMatchObject({ solved: true, version: 1, note })
    expect(await gradeAsJson(second)).toMatchObject({ solved: true, version: 2, note: null })
    expect((await grade(first)).out).toContain(`in 4 actions; ${note}\n`)
    expect((await grade(first, '--csv')).out).toContain(`,1,"${note}",solved,`)
  })

  test.each([
    [first, '2'],
    [second, '1'],
  ])('cannot be swapped for another: %#', async (link, version) => {
    expect(await gradeAsJson(withHashParams(link, { version }))).toMatchObject({
      solved: false,
      differs: expect.arrayContaining(['paper', 'start']) as string[],
    })
  })

  test.each([
    ['3', 'version 3 of the exercise "rejected-vote" needs a newer release of etcdscope'],
    ['0', 'the link’s version is not a number from 1'],
  ])('%s is not graded against another text', async (version, problem) => {
    expect(await gradeAsJson(withHashParams(second, { version }))).toMatchObject({
      solved: false,
      problem: `needs review: ${problem}`,
    })
  })
})

describe('a replay that differs from its fingerprint', () => {
  const solved = getSubmissionLink('41987584d', 'own-solved')
  const unsolved = getSubmissionLink('41987584d', 'rejected-vote-unsolved')
  const differs = 'the replay differs from what the link recorded, as it can after an update of etcdscope'

  test('stays solved if it reaches the goal', async () => {
    const link = withHashParams(solved, { expect: 'n1,9,99,solved' })
    expect(await gradeAsJson(link)).toMatchObject({
      solved: true,
      replayDiffers: true,
      problem: null,
      note: differs,
    })
    expect(await grade(link)).toEqual({
      exit: 0,
      out: expect.stringContaining(`2 actions; ${differs}`) as string,
    })
  })

  test.each([
    ['the cluster’s state', withHashParams(unsolved, { expect: 'n1,9,99' })],
    ['only the claim to have solved it', unsolved.replace(/expect=[^&]+/, '$&,solved')],
  ])('is neither passed nor failed if it does not, and %s differs', async (_, link) => {
    const problem = 'needs review: the replay does not reach the goal'
    const note = `${problem}; ${differs}`
    expect(await gradeAsJson(link)).toMatchObject({ solved: false, replayDiffers: true, problem, note })
    const { out, exit } = await grade(`Ada ${link}`)
    expect([out.replace(/^Ada +rejected-vote +/, ''), exit]).toEqual([`${note}\n`, 1])
    expect((await grade(`Ada ${link}`, '--csv')).out).toMatch(/\nAda,[^,]+,,,2,.*,2,"needs review: /)
  })

  test('still shows the teacher that its setup differs', async () => {
    const link = withHashParams(getSubmissionLink('a3395b0f', 'rejected-vote-api'), { version: '2' })
    const { out } = await grade(link.replace(/expect=[^&]+/, '$&,solved'))
    expect(out).toMatch(
      /needs review: .*does not count: checkQuorum differs from the assignment’s, paper differs/,
    )
  })
})
