import { serveEmbedHostPage } from '../servers.ts'
import { expect, test } from '../site.ts'
import { locateNextButton, waitForStep } from '../story-steps.ts'
import {
  advanceTime,
  crashLeader,
  locateMemberButton,
  locateMemberButtons,
  locatePowerButton,
} from '../user-actions.ts'

test('the playground opens, its leader is crashed, and a member is added', async ({ page, site }) => {
  await page.goto(`${site}#seed=12&play=0&motion=reduced`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const crashed = await crashLeader(page)
  await locatePowerButton(page, crashed).click()
  // etcd adds a member only when all the others have been connected for five seconds.
  await advanceTime(page, 6)
  await page.getByRole('button', { name: 'Add member', exact: true }).first().click()
  await advanceTime(page, 1)
  await expect(locateMemberButton(page, 'n6')).toHaveAccessibleName(/follower/)
})

test('a lesson steps forward and back', async ({ page, site }) => {
  await page.goto(`${site}#lesson=heartbeats&motion=reduced`)
  const expectStep = async (n: number): Promise<string> => {
    await expect(page.getByRole('banner')).toContainText(`${n} of`)
    await waitForStep(page)
    return page.locator('[data-caption]').innerText()
  }
  const first = await expectStep(1)
  await locateNextButton(page).click()
  expect(await expectStep(2)).not.toBe(first)
  await page.keyboard.press('ArrowLeft')
  expect(await expectStep(1)).toBe(first)
})

test('an embed loads in another site’s page, and shows a cluster with a leader', async ({ page }) => {
  const docs = await serveEmbedHostPage(
    `<!doctype html><html lang="en"><title>Docs</title>
    <script src="etcdscope/etcd-scope.js"></script><etcd-scope playground></etcd-scope>`,
  )
  await page.goto(docs.url)
  await expect(
    page.frameLocator('etcd-scope >> iframe').getByRole('button', { name: /^n\d, leader/ }),
  ).toBeVisible()
  await docs.close()
})
