import { readFile } from 'node:fs/promises'

import { waitForLeader } from '../../../../e2e/user-actions.ts'
import { expect, test } from '../../../../e2e/site.ts'

/** Tests the charts and alerts of the Metrics panel. */

test('a pending alert shows when it will fire and can skip to that time, and clicking a chart seeks back', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&seed=7&members=3&t=3s&play=0&panel=metrics`)
  const leader = await waitForLeader(page)
  const panel = page.getByRole('region', { name: 'Metrics' })
  const alerts = panel.getByRole('list', { name: 'Alerts' })
  await expect(panel.getByText('No alerts are firing.')).toBeVisible()
  await page.evaluate(async (name) => {
    const api = (window as unknown as { etcdscope: { act(line: string): Promise<unknown> } }).etcdscope
    for (const member of ['n1', 'n2', 'n3']) if (member !== name) await api.act(`crash ${member}`)
    await api.act('wait 20s')
  }, leader)

  const noLeaderAlert = alerts.getByRole('listitem').filter({ hasText: 'etcdNoLeader' })
  await expect(noLeaderAlert).toContainText(`${leader} has no leader`)
  await noLeaderAlert.getByRole('button', { name: /^Run until 1:/ }).click()
  await expect(noLeaderAlert).toContainText(/firing since 1:\d\d/)
  await expect(panel.getByText('No alerts are firing.')).toBeHidden()

  const download = page.waitForEvent('download')
  await panel.getByRole('button', { name: leader, exact: true }).click()
  const file = await readFile(await (await download).path(), 'utf8')
  expect(file).toContain('\netcd_server_has_leader 0\n')

  const chart = panel.getByRole('img', { name: /^Writes per second/ })
  await chart.click({ position: { x: 2, y: 30 } })
  await expect(alerts.getByRole('listitem')).toHaveCount(0)
})
