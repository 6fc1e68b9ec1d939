import type { Locator, Page } from '@playwright/test'
import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { gzipSync } from 'node:zlib'

import { readFixtureArchive } from '../tests/support/real-files.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { axeViolations } from './axe.ts'
import { expect, readLeaderName, readTraceHash, test } from './site.ts'
import { advanceTime, chooseFromMenu, locateMemberButton, pressUntilFocused, tap } from './user-actions.ts'

const FIXTURES = fileURLToPath(new URL('../tests/fixtures/', import.meta.url))
const CLI_PATH = fileURLToPath(new URL('../bin/etcdscope.js', import.meta.url))

function locateDialog(page: Page): Locator {
  return page.getByRole('dialog', { name: 'Open real files' })
}

async function openPlayground(page: Page, url: string): Promise<void> {
  await page.goto(`${url}#t=2s&play=0`)
  await readLeaderName(page)
}

/** Writes a file to the test's output folder, and returns its path. */
async function save(name: string, bytes: Uint8Array): Promise<string> {
  const path = test.info().outputPath(name)
  await mkdir(dirname(path), { recursive: true })
  await writeFile(path, bytes)
  return path
}

/** Unpacks a sample without the WAL's preallocated zeros, and returns its folder. */
async function extractSample(sample: string, changeWal = (bytes: Uint8Array) => bytes): Promise<string> {
  for (const { path, source } of readFixtureArchive(`datadir/${sample}`))
    await save(
      join(sample, path),
      path.endsWith('.wal') ? changeWal(source.read(0, 16_384)) : source.read(0, source.size),
    )
  return test.info().outputPath(sample)
}

/** Drags a file or folder over the page, as from a file manager, and drops it. */
async function drop(page: Page, path: string, whileOver?: () => Promise<void>): Promise<void> {
  const client = await page.context().newCDPSession(page)
  const drag = { x: 200, y: 300, data: { items: [], files: [path], dragOperationsMask: 1 } }
  await client.send('Input.dispatchDragEvent', { type: 'dragEnter', ...drag })
  await client.send('Input.dispatchDragEvent', { type: 'dragOver', ...drag })
  await whileOver?.()
  await client.send('Input.dispatchDragEvent', { type: 'drop', ...drag })
}

/** Performs an action that opens the browser's file chooser, and chooses the file or folder at `path`. */
async function chooseFile(page: Page, path: string, openChooser: () => Promise<void>): Promise<void> {
  const choosing = page.waitForEvent('filechooser')
  // Playwright does not wait until the page intercepts the chooser, and input can overtake that request.
  // A round trip to the page ensures that it has arrived.
  await page.evaluate(() => undefined)
  await openChooser()
  await (await choosing).setFiles(path)
}

async function runLine(page: Page, line: string): Promise<string> {
  const { stdout } = await page.evaluate((text) => window.etcdscope!.act(text), line)
  return stdout
}

for (const sample of rotateColumns(2, ['a-single', 'b-three', 'c-snapshots', 'c2-two-segments'])) {
  test(`the dropped archive ${sample} serves the revision that real etcd served`, async ({ page, site }) => {
    const { verdict } = JSON.parse(readFileSync(`${FIXTURES}datadir/${sample}.expected.json`, 'utf8')) as {
      verdict: { after_boot: { revision: number } }
    }
    await openPlayground(page, site)
    await drop(page, `${FIXTURES}datadir/${sample}.tar.gz`)
    await expect(page.getByText('The cluster starts from your files, on etcd 3.4')).toBeVisible()
    await advanceTime(page, 4)
    expect(await runLine(page, 'etcdctl get a -w json')).toContain(
      `"revision":${verdict.after_boot.revision},`,
    )
  })
}

test('a folder can be dropped, and its run has no link, answers no messages and is not stored', async ({
  page,
  site,
}) => {
  const readStorage = () => page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]))
  const sendMessage = (): Promise<unknown> =>
    page.evaluate(
      () =>
        new Promise((resolve) => {
          const frame = document.createElement('iframe')
          document.body.append(frame)
          const inner = frame.contentWindow as Window & typeof globalThis
          inner.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
            frame.remove()
            resolve(data)
          })
          const script = inner.document.createElement('script')
          script.textContent = `parent.postMessage({ etcdscope: 1, id: 1, call: 'traceHash' }, '*')`
          inner.document.body.append(script)
        }),
    )
  await openPlayground(page, site)
  const hint = page.getByText('Drop a data directory, snapshot or archive')
  await drop(page, await extractSample('b-three'), () => expect(hint).toBeVisible())
  await expect(locateMemberButton(page, 'm3')).toBeVisible()
  await expect(hint).toBeHidden()
  await advanceTime(page, 4)
  expect(await runLine(page, 'etcdctl get after-move/0')).toContain('term up')
  await locateMemberButton(page, 'm3').click()

  expect(await sendMessage()).toEqual({ etcdscope: 1, id: 1, error: 'private data open' })
  await chooseFromMenu(page, 'Share', 'Copy link')
  await expect(page.getByText('Sharing is off, because this run starts from your files.')).toBeVisible()
  await expect(page.evaluate(() => window.etcdscope!.link())).rejects.toThrow('private data open')
  expect(new URL(page.url()).hash).toBe('#v=1')
  expect(await readStorage()).not.toMatch(/m3|after-move/)

  await page.goBack()
  await expect(locateMemberButton(page, 'n1')).toBeVisible()
  expect(page.url()).not.toContain('m3')
  // Another window can go back too, and would read the picture before it has been redrawn.
  expect(await sendMessage()).toHaveProperty('error')
  await page.reload()
  await expect(locateMemberButton(page, 'n1')).toBeVisible()
  expect(await sendMessage()).toHaveProperty('result')
})

test('the keyboard opens one member’s folder, which starts alone', async ({ page, site }) => {
  const root = await extractSample('b-three')
  await openPlayground(page, site)
  await page.getByRole('button', { name: 'More', exact: true }).press('Enter')
  await pressUntilFocused('ArrowDown', page.getByRole('menuitem', { name: 'Open real files…' }))
  await page.keyboard.press('Enter')
  await expect(locateDialog(page).getByRole('button', { name: 'Choose a folder' })).toBeFocused()
  expect(await axeViolations(page)).toEqual([])
  await chooseFile(page, join(root, 'm2'), () => page.keyboard.press('Enter'))
  await expect(page.getByText('m2 starts alone, with --force-new-cluster')).toBeVisible()
  await advanceTime(page, 4)
  await expect(locateMemberButton(page, 'm2')).toHaveAccessibleName(/leader/)
})

test('a damaged member exits with etcd’s message, and the Disk panel opens on it', async ({ page, site }) => {
  await openPlayground(page, site)
  await drop(page, await extractSample('a-single', (wal) => wal.with(2900, wal[2900]! ^ 0x40)))
  await expect(page.getByText(/^solo exits on these files, .*: walpb: crc mismatch$/)).toBeVisible()
  await expect(locateMemberButton(page, 'solo')).toHaveAccessibleName(/, down/)
  await expect(page.getByRole('tabpanel')).toContainText('walpb: crc mismatch')
})

test('hostile and oversized files each get one sentence, and the cluster stays as it was', async ({
  page,
  site,
}) => {
  const wal = '0000000000000000-0000000000000000.wal'
  const megabytes = gzipSync(
    Buffer.alloc(64 * 1024 ** 2, readFileSync(`${FIXTURES}backup/saved.db`).subarray(0, 32)),
  )
  const cases = [
    [
      'etcd.log',
      Buffer.from('{"level":"warn","msg":"slow fdatasync"}'),
      'This is not an etcd data directory',
    ],
    ['db', new Uint8Array(9000).fill(7), 'This snapshot is damaged or truncated'],
    [
      'cut.tar.gz',
      readFileSync(`${FIXTURES}datadir/a-single.tar.gz`).subarray(0, 20_000),
      'This archive is damaged',
    ],
    ['bomb.gz', Buffer.concat(Array.from({ length: 40 }, () => megabytes)), 'too large to simulate'],
    ['etcd.tar.xz', Uint8Array.of(0xfd, 0x37, 0x7a, 0x58, 0x5a, 0), 'Only .tar, .tar.gz and .zip'],
    [wal, randomBytes(13 * 1024 ** 2), 'too large to simulate'],
  ] as const
  await openPlayground(page, site)
  const before = [page.url(), await readTraceHash(page)]
  for (const [name, bytes, sentence] of cases) {
    await drop(page, await save(name, bytes))
    await expect(locateDialog(page).getByRole('status'), name).toContainText(sentence)
  }
  await locateDialog(page).getByRole('button', { name: 'Cancel' }).click()
  await expect(locateDialog(page)).toBeHidden()
  expect([page.url(), await readTraceHash(page)]).toEqual(before)
})

test('a Secret in the files is hidden', async ({ page, site }) => {
  const script = await save(
    'script',
    Buffer.from('wait until leader\netcdctl put /registry/secrets/a/b hunter2\nwait 1s\n'),
  )
  const out = test.info().outputPath('dirs')
  await promisify(execFile)('node', [CLI_PATH, 'export', '--members', '1', '--script', script, '--out', out])
  await openPlayground(page, site)
  await drop(page, out)
  await expect(page.getByText('The cluster starts from your files')).toBeVisible()
  await advanceTime(page, 4)
  await page.getByRole('tab', { name: 'Revisions' }).click()
  await expect.poll(() => page.evaluate('JSON.stringify(etcdscope.drawn().marks)')).toMatch(/secret/i)
  expect(await page.content()).not.toContain('hunter2')
})

test('retrying a file of the site that failed to load keeps the opened files', async ({ page, site }) => {
  await openPlayground(page, site)
  await drop(page, `${FIXTURES}datadir/a-single.tar.gz`)
  await expect(locateMemberButton(page, 'solo')).toBeVisible()
  await page.route('**/assets/**', (route) => route.abort())
  await page.getByRole('tab', { name: 'Inside' }).click()
  const opened = page.context().waitForEvent('page')
  await page.getByRole('button', { name: 'Try again' }).click()
  await readLeaderName(await opened)
  await expect(locateMemberButton(page, 'solo')).toBeVisible()
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('a snapshot that is chosen on the Learn page is restored in the playground', async ({
    page,
    site,
  }) => {
    await page.goto(`${site}#page=learn&motion=reduced`)
    await chooseFromMenu(page, 'More', 'Open real files…')
    await chooseFile(page, `${FIXTURES}backup/saved.db`, () =>
      tap(locateDialog(page).getByRole('button', { name: 'Choose files' })),
    )
    await expect(page.getByText('Your snapshot is restored into a cluster of one, on etcd 3.6')).toBeVisible()
    await advanceTime(page, 4)
    await expect(locateMemberButton(page, 'n1')).toHaveAccessibleName(/leader/)
  })
})
