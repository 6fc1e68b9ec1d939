import { readFile } from 'node:fs/promises'

import { newLeader } from './hands.ts'
import { expect, test } from './site.ts'

/** The Metrics lens: what a dashboard shows, and which alerts ring. */

test('an alert says how long its trouble must last, the clock runs there, and a chart leads back', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&seed=7&members=3&t=3s&play=0&lens=metrics`)
  const leader = await newLeader(page)
  const lens = page.getByRole('region', { name: 'Metrics' })
  const alerts = lens.getByRole('list', { name: 'Alerts' })
  await expect(lens.getByText('No alert rings.')).toBeVisible()
  await page.evaluate(async (name) => {
    const api = (window as unknown as { etcdscope: { act(line: string): Promise<unknown> } }).etcdscope
    for (const member of ['n1', 'n2', 'n3']) if (member !== name) await api.act(`crash ${member}`)
    await api.act('wait 20s')
  }, leader)

  const alone = alerts.getByRole('listitem').filter({ hasText: 'etcdNoLeader' })
  await expect(alone).toContainText(`${leader} knows no leader`)
  await alone.getByRole('button', { name: /^Go on until 1:/ }).click()
  await expect(alone).toContainText(/rings since 1:\d\d/)
  await expect(lens.getByText('No alert rings.')).toBeHidden()

  const download = page.waitForEvent('download')
  await lens.getByRole('button', { name: leader, exact: true }).click()
  const file = await readFile(await (await download).path(), 'utf8')
  expect(file).toContain('\netcd_server_has_leader 0\n')

  const chart = lens.getByRole('img', { name: /^Writes a second/ })
  await chart.click({ position: { x: 2, y: 30 } })
  await expect(alerts.getByRole('listitem')).toHaveCount(0)
})
