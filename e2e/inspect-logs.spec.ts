import AxeBuilder from '@axe-core/playwright'
import type { Page } from '@playwright/test'
import { readFileSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'

import { expect, test } from './site.ts'

const FIXTURES = new URL('../tests/fixtures/server-logs/', import.meta.url)
const readFixture = (path: string): Buffer => readFileSync(new URL(path, FIXTURES))
const readIncidentLog = (name: string): Buffer =>
  gunzipSync(readFixture(`incidents/b_leader_frozen/${name}.gz`))

async function chooseFiles(page: Page, files: Readonly<Record<string, Buffer>>): Promise<void> {
  await page
    .locator('input[aria-label="Choose files"]')
    .setInputFiles(Object.entries(files).map(([name, buffer]) => ({ name, buffer, mimeType: 'text/plain' })))
}

test('the logs of three members, one of them gzipped, give one diagnosis with its evidence on the strip', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#page=inspect`)
  await chooseFiles(page, {
    'm1.log': readIncidentLog('m1.log'),
    'm2.log.1.gz': gzipSync(readIncidentLog('m2.log')),
    'm3.log': readIncidentLog('m3.log'),
  })
  const diagnosis = page.getByRole('article', { name: 'Diagnosis' })
  await expect(diagnosis.getByRole('heading')).toContainText('m2')
  await expect(page.getByText('nothing leaves this tab')).toBeVisible()
  const evidence = page.getByRole('region', { name: 'Evidence' }).getByRole('listitem')
  await expect(evidence.filter({ hasText: 'leader failed to send out heartbeat' }).first()).toContainText(
    /m2\.log\.1\.gz:\d+/,
  )

  await expect(evidence.filter({ hasText: 'lost leader' }).first()).toContainText('about m2')

  const strip = page.getByRole('region', { name: 'Who led when' })
  await expect(strip.locator('[data-evidence]')).toHaveCount(await evidence.count())
  await strip.getByText('Show as text').click()
  await expect(strip.getByRole('listitem').filter({ hasText: ' led ' })).toHaveText([
    /^m2 led term 2/,
    /^m3 led term 3/,
  ])
  await expect(
    page.getByRole('region', { name: 'What to fetch next' }).getByRole('button', { name: 'Copy' }).first(),
  ).toBeVisible()
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([])

  await diagnosis.getByRole('button').click()
  await expect(page).not.toHaveURL(/#page=inspect$/)
})

test('a pasted excerpt from one member is diagnosed, and fits a phone', async ({ page, site }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(`${site}#page=inspect`)
  await page
    .getByLabel('Or paste what you have')
    .fill(readFixture('excerpts/slow-disk-and-no-election/input.log').toString())
  await page.getByRole('button', { name: 'Analyze' }).click()
  await expect(page.getByRole('article', { name: 'Diagnosis' })).toContainText('disk')
  await expect(page.getByRole('region', { name: 'Evidence' })).toContainText('slow fdatasync')
  for (const name of ['Evidence', 'What to fetch next'])
    expect(await page.getByRole('region', { name }).evaluate((one) => one.scrollWidth)).toBeLessThan(390)
  await page.getByRole('button', { name: 'Close text' }).click()
  await expect(page.getByLabel('Or paste what you have')).toHaveValue('')
})

test('a log with an error that needs repair also gets its recovery steps', async ({ page, site }) => {
  await page.goto(`${site}#page=inspect`)
  await chooseFiles(page, {
    'etcd.log': readFixture('excerpts/wal-cut-short-copied-from-k9s/input.log'),
  })
  await expect(page.getByRole('article', { name: 'Diagnosis' })).toContainText('its WAL was torn')
  await expect(page.getByRole('region', { name: 'How to recover' })).toContainText('WAL')
})

test('the recovery steps name the known bugs of the release in the log', async ({ page, site }) => {
  await page.goto(`${site}#page=inspect`)
  const lines = [
    'I | etcdmain: etcd Version: 3.5.5',
    'C | etcdserver: read wal error (wal: max entry size limit exceeded, recBytes: 634)',
  ]
  await chooseFiles(page, { 'etcd.log': Buffer.from(lines.join('\n')) })
  await expect(page.getByRole('region', { name: 'How to recover' })).toContainText(
    /Known bug in 3\.5\.\d+ to 3\.5\.\d+ \(/,
  )
})

test('binary garbage gets one sentence, and a long read shows progress and can be canceled', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#page=inspect`)
  await chooseFiles(page, { 'etcd.log': Buffer.from(Array.from({ length: 9000 }, (_, i) => (i * 37) % 256)) })
  await expect(page.getByRole('alert')).toHaveText(
    'This is neither a text log nor etcd data (a WAL, a .snap file or a db).',
  )

  // Gigabytes of log that share the memory of one blob.
  const dataTransfer = await page.evaluateHandle((log) => {
    const part = new Blob([log.repeat(100)])
    const transfer = new DataTransfer()
    transfer.items.add(
      new File(
        Array.from({ length: 2000 }, () => part),
        'huge.log',
      ),
    )
    return transfer
  }, readIncidentLog('m1.log').toString())
  await page.getByRole('region', { name: 'Inspect', exact: true }).dispatchEvent('drop', { dataTransfer })
  await expect(page.getByRole('progressbar')).toHaveAttribute('value', /^0\.\d+/)
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByRole('button', { name: 'Choose files' })).toBeVisible()
  await expect(page.getByRole('alert')).toBeHidden()
})
