import type { Page } from '@playwright/test'

import { WAYS } from './hands.ts'
import { problemsOf } from './picture-checks.ts'
import { languageProblems } from './picture-language.ts'
import { openPicturePage, turnTo, type Look } from './picture-page.ts'
import { expect, test } from './site.ts'

const LOOKS: readonly Look[] = [
  { width: 1440, height: 900, touch: false, theme: 'paper', lang: 'en' },
  { width: 1366, height: 768, touch: false, theme: 'night', lang: 'zh' },
  { width: 820, height: 1180, touch: true, theme: 'night', lang: 'en' },
  { width: 390, height: 844, touch: true, theme: 'paper', lang: 'zh' },
  { width: 844, height: 390, touch: true, theme: 'paper', lang: 'en' },
]

/** On call: an alert rings, and the picture is covered. */

const alert = (page: Page) => page.getByRole('alert')

for (const { name, use, press, type } of WAYS)
  test.describe(name, () => {
    test.use(use)

    test('a call is taken from the guide and solved at the console; the night plays again with what was typed', async ({
      page,
      site,
    }) => {
      await page.goto(`${site}#v=1&seed=7&play=0&lens=guide`)
      await press(page.getByRole('button', { name: /06:14/ }))
      await expect(alert(page)).toContainText('etcdNoLeader')
      await expect(page).toHaveURL(/#drill=3$/)
      // In one hand there is one tool at a time.
      if (name === 'by touch') await press(page.getByRole('button', { name: 'Console', exact: true }))
      else await expect(page.getByText('The cluster runs on under this cover.')).toBeVisible()
      await type(page, 'heal')
      await expect(page.getByText(/out of reach/)).toBeVisible()
      await type(page, 'restart n2')
      await expect(page.getByRole('heading', { name: /^Solved 0:\d\d after it rang/ })).toBeVisible()
      expect(await problemsOf(page, name === 'by touch')).toEqual([])
      const steps = page.getByRole('list').filter({ hasText: 'the alert rings' })
      await press(steps.getByRole('button', { name: /restart n2/ }))
      await expect(page.getByRole('button', { name: /^n2, / })).toBeVisible()

      await page.goBack()
      await expect(page.getByRole('tab', { name: 'Guide' })).toBeVisible()
    })

    test('who gives up lifts the cover, and can try again or leave', async ({ page, site }) => {
      await page.goto(`${site}#drill=6`)
      await expect(alert(page)).toContainText('etcdInsufficientMembers')
      await press(page.getByRole('button', { name: 'Lift the cover' }))
      await expect(page.getByText('You only looked, and changed nothing.')).toBeVisible()
      await press(page.getByRole('button', { name: 'Try it again' }))
      await expect(alert(page)).toContainText('etcdInsufficientMembers')
      await press(page.getByRole('button', { name: 'On call' }))
      await expect(page.getByRole('tab', { name: 'Guide' })).toBeVisible()
    })
  })

test('a night, covered and afterwards, fits every screen', async ({ browser, site }) => {
  const page = await openPicturePage(browser)
  await page.goto(`${site}#drill=4&motion=reduced`)
  await expect(alert(page)).toContainText('etcdGRPCRequestsSlow')
  const tools = page.getByRole('group', { name: /What is looked at|看哪一样/ }).getByRole('button')
  for (const lift of [false, true]) {
    if (lift) await page.getByRole('button', { name: /Lift the cover|看答案/ }).click()
    for (const look of LOOKS) {
      await turnTo(page, look)
      // The night's words come when it has been played once more, in the other language.
      await expect.poll(() => languageProblems(page, ['put colour red'])).toEqual([])
      // In one hand there is one tool at a time.
      for (let tool = 0; tool < Math.max(1, await tools.count()); tool++) {
        if ((await tools.count()) > 0) await tools.nth(tool).click()
        const problems = [
          ...(await problemsOf(page, look.touch)),
          ...(await languageProblems(page, ['put colour red'])),
        ]
        const name = `${look.width}×${look.height} ${lift ? 'lifted' : 'covered'}, tool ${tool}`
        expect.soft(problems, name).toEqual([])
      }
    }
  }
  await page.context().close()
})
