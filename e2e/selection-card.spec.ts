import { axeViolations } from './axe.ts'
import { expect, test } from './site.ts'
import { locateMemberButton } from './user-actions.ts'

test('a message opens in flight, can be delayed, and then says what its receiver did', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&set.workload=0&t=3s&play=0`)
  await expect(locateMemberButton(page, 'n3')).toBeVisible()
  await page.evaluate(`etcdscope.act('etcdctl put a 1 &').then(() => etcdscope.seek('3050ms'))`)
  await page.getByRole('button', { name: /^append 13, n4 to n3/ }).click()
  const card = page.getByRole('region', { name: 'AppendEntries from n4 to n3' })
  await expect(card.getByRole('row', { name: 'prevLogIndex Index 12' })).toBeVisible()
  await expect(card).toContainText('it reaches n3 at 3.050 s')
  expect(await axeViolations(page)).toEqual([])

  await card.getByRole('button', { name: 'Delay 50 ms' }).click()
  await expect(card).toContainText('it reaches n3 at 3.100 s')
  await card.getByRole('button', { name: 'Skip ahead' }).click()
  // The leader has sent the entry again in the meantime.
  await expect(card).toContainText('n3 already has entry 13, so its log still ends at 13.')
  await expect(card.getByRole('button', { name: 'Drop' })).toHaveCount(0)
})

test('a member’s card unfolds its state, which a link reproduces', async ({ page, site }) => {
  await page.goto(`${site}#v=1&t=3s&play=0`)
  await locateMemberButton(page, 'n3').click()
  await page.getByRole('button', { name: 'State', exact: true }).click()
  await expect(page).toHaveURL(/select=member:n3:state/)
  await page.reload()
  const card = page.getByRole('region', { name: 'State of n3' })
  await expect(card.getByRole('row', { name: 'votedFor Vote n3' })).toBeVisible()
  await expect(card.getByRole('row', { name: 'n1 13 12' })).toBeVisible()
  expect(await axeViolations(page)).toEqual([])
})
