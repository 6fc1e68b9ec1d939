import { defaultAppClusterConfig } from '../src/model/recording/config.ts'
import { encodeRecording } from '../src/model/recording/recording-link.ts'
import { RECORDING_VERSION } from '../src/model/recording/recording.ts'
import { expect, test } from './site.ts'

test('fast playback stops at the end of the run with a notice that stays until a rewind', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&seed=7&members=1&set.workload=0&t=3590s&speed=100&play=1`)
  const notice = page.getByText('The run stops here').first()
  await expect(notice).toBeVisible({ timeout: 0 })
  // Pausing reloads the moment at full resolution, and this seek waits its turn behind that.
  await page.evaluate(`etcdscope.seek('3600s')`)
  await expect(notice).toBeVisible()
  await page.evaluate(`etcdscope.seek('3500s')`)
  await expect(notice).toBeHidden()
})

test('a link to a moment that is too costly to reach still opens its run', async ({ page, site }) => {
  const config = { ...defaultAppClusterConfig(7, '3.6'), workload: 1000 }
  await page.goto(
    `${site}#t=3600s&play=0&r=${encodeRecording({ version: RECORDING_VERSION, seed: 1, config, inputs: [] })}`,
  )
  await page.getByRole('button', { name: 'Open this run at its start' }).click({ timeout: 0 })
  await expect(page.getByRole('button', { name: /^n7, / }).first()).toBeVisible()
})
