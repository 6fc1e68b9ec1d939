import type { Locator, Page } from '@playwright/test'
import { readFileSync } from 'node:fs'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

import { byteSourceFromArray } from '../../../base/byte-source.ts'
import { extractIfArchive } from '../../../etcd/datadir/archive.ts'
import { sampleDiagonal } from '../../../../tests/support/scale.ts'
import { locatePageLink } from '../../../../e2e/user-actions.ts'
import { DIST_DIR } from '../../../../e2e/servers.ts'
import { expect, test } from '../../../../e2e/site.ts'

const FIXTURES = fileURLToPath(new URL('../../../../tests/fixtures/datadir/', import.meta.url))
const SAMPLES = ['a-single', 'b-three', 'c-snapshots', 'c2-two-segments']

function inspectPanel(page: Page): Locator {
  return page.getByRole('region', { name: 'Inspect', exact: true })
}

/** Opens the Inspect page. */
async function openInspectPanel(page: Page, url: string): Promise<void> {
  await page.goto(`${url}#page=inspect`)
  await expect(inspectPanel(page).getByRole('button', { name: 'Choose files' })).toBeVisible()
}

/** Simulates dropping a file on the Inspect page. */
async function drop(page: Page, name: string, bytes: Uint8Array): Promise<void> {
  const data = await page.evaluateHandle(
    ({ fileName, base64 }) => {
      const transfer = new DataTransfer()
      const binary = atob(base64)
      const content = Uint8Array.from(binary, (character) => character.charCodeAt(0))
      transfer.items.add(new File([content], fileName))
      return transfer
    },
    { fileName: name, base64: Buffer.from(bytes).toString('base64') },
  )
  await inspectPanel(page).dispatchEvent('drop', { dataTransfer: data })
}

/** Returns the files of a sample data dir, with the WAL's preallocated zeros trimmed to keep browser tests fast. */
function readSampleFiles(sample: string): readonly { readonly path: string; readonly bytes: Uint8Array }[] {
  const files = extractIfArchive(sample, byteSourceFromArray(readFileSync(`${FIXTURES}${sample}.tar.gz`)))
  if (!files.ok) throw new Error(files.error)
  return files.value.map(({ path, source }) => ({
    path,
    bytes: source.read(0, path.endsWith('.wal') ? 16_384 : source.size),
  }))
}

/** Writes a sample's files to a temporary directory for the file chooser, and returns its path. */
async function extractSample(sample: string): Promise<string> {
  const root = await mkdtemp(join(tmpdir(), 'etcdscope-inspect-'))
  for (const { path, bytes } of readSampleFiles(sample)) {
    const target = join(root, path)
    await mkdir(join(target, '..'), { recursive: true })
    await writeFile(target, bytes)
  }
  return root
}

for (const sample of sampleDiagonal(1, SAMPLES)) {
  test(`dropping ${sample} shows the revision at which real etcd started`, async ({ page, site }) => {
    const { verdict } = JSON.parse(readFileSync(`${FIXTURES}${sample}.expected.json`, 'utf8')) as {
      verdict: { boots: boolean; after_boot: { revision: number } }
    }
    expect(verdict.boots).toBe(true)
    await openInspectPanel(page, site)
    await drop(page, `${sample}.tar.gz`, readFileSync(`${FIXTURES}${sample}.tar.gz`))
    const card = inspectPanel(page).getByRole('article', { name: 'Verdict' })
    await expect(card).toContainText(`starts, at revision ${verdict.after_boot.revision}`, {
      timeout: 60_000,
    })
  })
}

test('a directory can be opened, browsed by keyboard and closed again', async ({ page, site }) => {
  const root = await extractSample('b-three')
  await openInspectPanel(page, site)
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    inspectPanel(page).getByRole('button', { name: 'Choose a directory' }).press('Enter'),
  ])
  await chooser.setFiles(root)
  await expect(inspectPanel(page).getByRole('article', { name: 'Verdict' })).toContainText(
    'start on these disks',
  )
  await expect(inspectPanel(page).getByText('The CRC chain is valid')).toBeVisible()

  await inspectPanel(page).getByRole('tab', { name: 'Records' }).press('Enter')
  const grid = inspectPanel(page).getByRole('grid')
  await expect(grid.getByRole('row').nth(3)).toBeVisible()
  await grid.focus()
  await page.keyboard.press('End')
  const last = grid.getByRole('row', { selected: true })
  await expect(last).toHaveCount(1)
  await expect(inspectPanel(page).getByText('the chain is valid')).toBeVisible()
  await inspectPanel(page).getByLabel('Kind').selectOption('v3:put')
  await expect(inspectPanel(page).getByRole('status')).toContainText(/^\d+ of \d+ records$/)
  await expect(grid.getByRole('row').nth(1)).toContainText('v3:put')

  await inspectPanel(page).getByRole('tab', { name: 'Compare' }).press('Enter')
  await expect(inspectPanel(page).getByText('The logs match where they overlap')).toBeVisible()
  await expect(inspectPanel(page).getByText('Stored on a majority (2 of 3): up to index 24.')).toBeVisible()

  await inspectPanel(page).getByRole('button', { name: 'Close files' }).press('Enter')
  await expect(inspectPanel(page).getByRole('button', { name: 'Choose files' })).toBeVisible()
  await rm(root, { recursive: true })
})

test('a flipped byte, a torn tail, garbage, a truncated archive and 50 MB of zeros are each reported, and the cluster keeps running', async ({
  page,
  site,
}) => {
  await openInspectPanel(page, site)
  const name = '0000000000000000-0000000000000000.wal'
  const wal =
    readSampleFiles('a-single')
      .find(({ path }) => path.endsWith(name))
      ?.bytes.slice() ?? new Uint8Array(0)
  const card = inspectPanel(page).getByRole('article', { name: 'Verdict' })

  const flipped = wal.slice()
  flipped[2900] = (flipped[2900] ?? 0) ^ 0x40
  await drop(page, name, flipped)
  await expect(card).toContainText('walpb: crc mismatch')

  await drop(page, name, wal.slice(0, 5484))
  await expect(card).toContainText('after truncating a torn write')
  await expect(inspectPanel(page).getByText('The last write is torn at offset 5472')).toBeVisible()

  await drop(page, 'db', new Uint8Array(9000).fill(7))
  await expect(card).toContainText('db is not an etcd db: invalid database')

  const archive = readFileSync(`${FIXTURES}a-single.tar.gz`)
  await drop(page, 'cut.tar.gz', archive.subarray(0, 20_000))
  await expect(inspectPanel(page).getByRole('alert')).toContainText('the archive ends inside a file')

  const transfer = await page.evaluateHandle((fileName) => {
    const data = new DataTransfer()
    data.items.add(new File([new Uint8Array(50_000_000)], fileName))
    return data
  }, name)
  await inspectPanel(page).dispatchEvent('drop', { dataTransfer: transfer })
  await expect(card).toContainText('holds no record: it begins with zeros', { timeout: 30_000 })

  await locatePageLink(page, 'Playground').click()
  const clock = page.locator('[data-clock]')
  await expect(page.getByRole('button', { name: /^n1, / })).toBeVisible()
  await expect(clock).not.toHaveText((await clock.textContent()) ?? '')
})

test('links and the postMessage API are disabled while files are open, and work again after closing them', async ({
  page,
  site,
}) => {
  await openInspectPanel(page, site)
  const db = readSampleFiles('a-single').find(({ path }) => path.endsWith('/db'))?.bytes ?? new Uint8Array(0)
  await drop(page, 'db', db)
  await expect(inspectPanel(page).getByRole('button', { name: 'Close files' })).toBeVisible()
  await expect(inspectPanel(page).getByText('nothing leaves this tab')).toBeVisible()
  const send = (): Promise<unknown> =>
    page.evaluate(
      () =>
        new Promise((done) => {
          const frame = document.createElement('iframe')
          document.body.append(frame)
          const inner = frame.contentWindow as Window & typeof globalThis
          inner.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
            frame.remove()
            done(data)
          })
          const script = inner.document.createElement('script')
          script.textContent = `parent.postMessage({ etcdscope: 1, id: 1, call: 'traceHash' }, '*')`
          inner.document.body.append(script)
        }),
    )
  expect(await send()).toEqual({ etcdscope: 1, id: 1, error: 'private data open' })
  await page.getByRole('button', { name: 'Share' }).click()
  await expect(page.getByText('Sharing is off: your files are open in Inspect')).toBeVisible()
  const link = await page.evaluate(() => {
    try {
      return (window as unknown as { etcdscope: { link(): string } }).etcdscope.link()
    } catch (error) {
      return String(error)
    }
  })
  expect(link).toContain('private data open')

  await inspectPanel(page).getByRole('button', { name: 'Close files' }).click()
  await expect(inspectPanel(page).getByRole('button', { name: 'Choose files' })).toBeVisible()
  expect(await send()).toHaveProperty('result')
})

test('files can be inspected when the page is loaded from a file: URL', async ({ page }) => {
  await openInspectPanel(page, `${pathToFileURL(DIST_DIR).href}index.html`)
  const db = readSampleFiles('a-single').find(({ path }) => path.endsWith('/db'))?.bytes ?? new Uint8Array(0)
  await drop(page, 'db', db)
  await expect(inspectPanel(page).getByText('app/')).toBeHidden()
  await inspectPanel(page).getByRole('tab', { name: 'Space' }).click()
  await expect(inspectPanel(page).getByText('app/', { exact: true })).toBeVisible()
})

test('a data dir opens as a running cluster with its members and keys, which cannot be shared but can be saved and reopened', async ({
  page,
  site,
}) => {
  await openInspectPanel(page, site)
  await drop(page, 'b-three.tar.gz', readFileSync(`${FIXTURES}b-three.tar.gz`))
  const replay = inspectPanel(page).getByRole('region', { name: 'Replay in the lab' })
  await expect(replay).toContainText('The files become the current run', { timeout: 60_000 })
  await inspectPanel(page).getByRole('button', { name: 'Open in the lab: 3.4' }).click()
  for (const name of ['m1', 'm2', 'm3'])
    await expect(page.getByRole('button', { name: new RegExp(`^${name}, `) })).toBeVisible()
  await expect(page.getByRole('button', { name: /^m\d, leader, term/ })).toBeVisible({ timeout: 60_000 })
  const send = (line: string): Promise<{ stdout: string; exit: number }> =>
    page.evaluate(
      (text) =>
        (
          window as unknown as {
            etcdscope: { act(line: string): Promise<{ stdout: string; exit: number }> }
          }
        ).etcdscope.act(text),
      line,
    )
  expect(await send('etcdctl endpoint hashkv')).toMatchObject({ exit: 0 })

  await page.getByRole('button', { name: 'Share' }).click()
  await expect(page.getByText('this run is based on them, and a link cannot include them')).toBeVisible()
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    replay.getByRole('button', { name: 'Save the run as a file' }).click(),
  ])
  const saved = readFileSync(await file.path())

  await page.getByRole('tab', { name: 'Console' }).click()
  const console = page.getByRole('textbox', { name: /command line/i })
  await console.fill('etcdctl get after-move/0')
  await console.press('Enter')
  await expect(page.getByRole('region', { name: 'Console', exact: true })).toContainText('term up')

  await page.goto('about:blank')
  await openInspectPanel(page, site)
  await drop(page, file.suggestedFilename(), saved)
  await expect(page.getByRole('button', { name: /^m2, / })).toBeVisible()
})

test('one member of three starts alone with --force-new-cluster, and a corrupted member exits with etcd’s fatal error', async ({
  page,
  site,
}) => {
  const only = readSampleFiles('b-three').filter(({ path }) => path.includes('m2/'))
  const root = await mkdtemp(join(tmpdir(), 'etcdscope-alone-'))
  for (const { path, bytes } of only) {
    await mkdir(join(root, path, '..'), { recursive: true })
    await writeFile(join(root, path), bytes)
  }
  await openInspectPanel(page, site)
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    inspectPanel(page).getByRole('button', { name: 'Choose a directory' }).press('Enter'),
  ])
  await chooser.setFiles(root)
  await expect(inspectPanel(page).getByRole('heading', { level: 2 })).toHaveText(
    'This member cannot serve requests alone.',
  )
  const replay = inspectPanel(page).getByRole('region', { name: 'Replay in the lab' })
  await expect(replay.getByLabel('Members to start')).toHaveValue('0')
  await inspectPanel(page).getByRole('button', { name: 'Open in the lab: 3.4' }).press('Enter')
  await expect(page.getByRole('button', { name: /^m2, leader, term/ })).toBeVisible({ timeout: 60_000 })

  const recoveryPlan = inspectPanel(page).getByRole('region', { name: 'Recovery steps' })
  await expect(recoveryPlan).toContainText('it ends with 3 members, revision 15 and 12 keys')
  await recoveryPlan.getByRole('button', { name: 'Play it in the lab' }).press('Enter')
  await expect(page.getByRole('button', { name: /^m1, follower, term/ })).toBeVisible({ timeout: 60_000 })
  await rm(root, { recursive: true })

  const name = '0000000000000000-0000000000000000.wal'
  const flipped =
    readSampleFiles('a-single')
      .find(({ path }) => path.endsWith(name))
      ?.bytes.slice() ?? new Uint8Array(0)
  flipped[2900] = (flipped[2900] ?? 0) ^ 0x40
  await drop(page, name, flipped)
  await expect(inspectPanel(page).getByRole('article', { name: 'Verdict' })).toContainText(
    'walpb: crc mismatch',
  )
  await inspectPanel(page).getByRole('button', { name: 'Open in the lab: 3.4' }).click()
  await expect(page.getByText('walpb: crc mismatch').first()).toBeVisible()
  await expect(page.getByRole('button', { name: /^solo, down/ })).toBeVisible()
})

test('the upgrade check predicts that 3.7 panics on this data dir, reproduces it, and shows that a snapshot on 3.6 fixes it', async ({
  page,
  site,
}) => {
  const archive = fileURLToPath(
    new URL('../../../../tests/fixtures/upgrade/g-35-to-36.tar.gz', import.meta.url),
  )
  await openInspectPanel(page, site)
  await drop(page, 'g-35-to-36.tar.gz', readFileSync(archive))
  const card = inspectPanel(page).getByRole('article', { name: 'Verdict' })
  await expect(card.getByRole('heading', { level: 2 })).toHaveText(
    '3.6 starts on this disk. 3.7.0 to 3.7.3 would crash on it.',
    { timeout: 60_000 },
  )
  await expect(card).toContainText('unmarshal should never fail')
  await card.getByRole('button', { name: 'Upgrade it here: 3.7' }).click()
  await expect(page.getByRole('button', { name: /^m1, down/ })).toBeVisible({ timeout: 60_000 })
  const stage = page.getByRole('region', { name: 'What just happened' })
  await expect(stage).toContainText('unmarshal should never fail', { timeout: 60_000 })
  await expect(card.getByRole('status')).toContainText('m1 crashed on etcd 3.7')
  await expect(card.getByRole('status')).toBeInViewport()

  await expect(card).toContainText('--snapshot-count=1')
  await card.getByRole('button', { name: 'Rehearse the upgrade to 3.7' }).click()
  await expect(card.getByRole('status')).toContainText('the upgrade proceeds automatically: 0 of 1 on 3.7')
  await expect(card.getByRole('status')).toContainText('succeeded: 1 member runs it, and m1 leads', {
    timeout: 60_000,
  })
  await expect(page.getByRole('button', { name: /^m1, leader, term 5/ })).toBeVisible()
  await expect(page).toHaveURL(/#page=inspect$/)
})

test('a log gets one sentence that points to search, and binary garbage gets another', async ({
  page,
  site,
}) => {
  await openInspectPanel(page, site)
  await drop(page, 'etcd.log', Buffer.from('{"level":"warn","msg":"slow fdatasync"}'))
  await expect(page.getByRole('alert')).toContainText('paste it into the search on the Learn page')
  await drop(
    page,
    'etcd.log',
    Uint8Array.from({ length: 9000 }, (_, i) => (i * 37) % 256),
  )
  await expect(page.getByRole('alert')).toHaveText('This is not etcd data (a WAL, a .snap file or a db).')
})

test('a search for a full disk survives a window resize, and leads to Inspect', async ({ page, site }) => {
  await page.goto(`${site}#page=learn`)
  await page.getByRole('searchbox').fill('disk full')
  await page.setViewportSize({ width: 430, height: 932 })
  await expect(page.getByRole('searchbox')).toHaveValue('disk full')
  await page.getByRole('button', { name: 'Inspect it' }).click()
  await expect(inspectPanel(page).getByRole('button', { name: 'Choose files' })).toBeVisible()
})

test('opened files keep their view state while another page or another input is shown', async ({
  page,
  site,
}) => {
  await openInspectPanel(page, site)
  const db = readSampleFiles('a-single').find(({ path }) => path.endsWith('/db'))?.bytes ?? new Uint8Array(0)
  await drop(page, 'db', db)
  await inspectPanel(page).getByRole('tab', { name: 'Space' }).click()
  const space = inspectPanel(page).getByText('app/', { exact: true })
  await expect(space).toBeVisible()
  await locatePageLink(page, 'Playground').click()
  await locatePageLink(page, 'Inspect').click()
  await expect(space).toBeVisible()

  await inspectPanel(page).getByRole('button', { name: 'Open another' }).click()
  await drop(page, 'other.db', db)
  await expect(inspectPanel(page).getByRole('tab', { name: 'Verdict', selected: true })).toBeVisible()
  await inspectPanel(page).getByLabel('Open items').selectOption('db')
  await expect(space).toBeVisible()
  await inspectPanel(page).getByRole('button', { name: 'Close files' }).click()
  await expect(inspectPanel(page).getByRole('tab', { name: 'Verdict', selected: true })).toBeVisible()
  await inspectPanel(page).getByRole('button', { name: 'Close files' }).click()
  await expect(inspectPanel(page).getByRole('button', { name: 'Choose files' })).toBeVisible()
})

test.describe('on a first visit', () => {
  test.use({ visits: 'first' })

  test('the first screen links to Inspect', async ({ page, site }) => {
    await page.goto(site)
    await page.getByRole('banner').getByRole('link', { name: 'Inspect' }).click()
    await expect(page.getByRole('button', { name: 'Choose files' })).toBeVisible()
  })
})
