import type { Browser, Page } from '@playwright/test'
import { gzipSync } from 'node:zlib'

import type { Etcdscope } from '../../../embed/api.d.ts'
import { findRecordingName } from '../../../story/recorded-session.ts'
import { readGuide, readSession } from '../../../node/read-guide.ts'
import { IS_NIGHTLY_SCALE } from '../../../../tests/support/scale.ts'
import { serveSite } from '../../../../e2e/servers.ts'
import { waitForQuiet } from '../../../../e2e/quiet-page.ts'
import { expect, test } from '../../../../e2e/site.ts'
import { goToStep, locateNextButton, waitForStep } from '../../../../e2e/story-steps.ts'
import { storyTitle } from '../../../../tests/support/story-title.ts'

declare const etcdscope: Etcdscope

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const STORIES = [...readGuide('en').cards.values()]
  .filter(({ text }) => findRecordingName(text) !== null)
  .map(({ name }) => name)
const APPLY = 'kubernetes-apply'
const SOURCE = /Recorded from a real Kubernetes [\d.]+ control plane without a kubelet, on simulated etcd 3\./
const REFUSAL = /Kubernetes cannot react to you in a recording.*npm run serve/
const PHONE = { width: 390, height: 844 }
/** A recording is in its story’s prebuilt file, and in a chunk for a site that lacks that file. */
const RECORDING_FILE = /\/kubernetes-[\w-]+\.(bin|js)$/
/** The most that a story may download beyond a lesson, in gzipped bytes. */
const MAX_EXTRA_BYTES = 300_000

test('a story loads its recording only when opened, plays to its summary and leads to the next', async ({
  page,
  site,
}) => {
  const fetched: string[] = []
  page.on('request', (request) => {
    if (RECORDING_FILE.test(request.url())) fetched.push(request.url())
  })
  await page.goto(`${site}#page=learn`)
  const chapter = page.getByRole('region', { name: 'Kubernetes on etcd', exact: true })
  await expect(chapter.getByRole('listitem')).toHaveCount(STORIES.length)
  await page.getByRole('searchbox').fill('what does kubectl apply write')
  await expect(chapter).toBeHidden()
  const hit = page.getByRole('button', { name: storyTitle(APPLY) }).first()
  await expect(hit).toBeVisible()
  expect(fetched).toEqual([])
  await hit.click()
  await waitForStep(page)
  expect(fetched).toEqual([expect.stringContaining(APPLY)])

  const summary = page.getByRole('dialog', { name: 'Summary' })
  const citations = new Set<string>()
  while (!(await summary.isVisible())) {
    await expect(page.getByText(SOURCE)).toBeInViewport({ ratio: 1 })
    await expect(page.locator('[data-term]', { hasText: /^(apply|leases?)$/i })).toHaveCount(0)
    for (const link of await page.locator('[data-story] a').all())
      citations.add((await link.getAttribute('href')) ?? '')
    await locateNextButton(page).click()
    await waitForStep(page)
  }
  expect([...citations]).toContainEqual(expect.stringMatching(/^https:\/\/kubernetes\.io\//))
  await summary.getByRole('button', { name: `Next: ${storyTitle('kubernetes-resource-version')}` }).click()
  await expect(page).toHaveURL(/scene=kubernetes-resource-version/)
  await page.getByRole('button', { name: 'Close the story' }).click()
  await page.getByRole('searchbox').clear()
  await expect(chapter.getByRole('listitem').first().getByRole('img', { name: 'done' })).toBeVisible()
})

async function expectReadOnlyOnPhone(page: Page): Promise<void> {
  await page.setViewportSize(PHONE)
  await expect(page.locator('#root').getByText(SOURCE)).toBeInViewport({ ratio: 1 })
  await page.getByRole('button', { name: 'Read-only' }).click()
  await expect(page.getByText(REFUSAL)).toBeInViewport({ ratio: 1 })
}

// Opening a recorded story simulates its whole session, so these share one.
test('the reader can explore a recording and return to its story', async ({ page, site }) => {
  const clusterTab = page.getByRole('tab', { name: 'Cluster' })
  const returnToStory = async (): Promise<void> => {
    await locateNextButton(page).click()
    await waitForStep(page)
    await expect(clusterTab).toBeHidden()
  }
  await page.goto(`${site}#scene=${APPLY}&step=7`)

  await test.step('the link to the other views works as soon as it appears', async () => {
    await page.getByRole('button', { name: 'Other views' }).click()
    await expect(clusterTab).toBeVisible()
    await returnToStory()
  })
  await test.step('Escape clears a selection before it closes the story', async () => {
    await goToStep(page, 4)
    const findRevision = () =>
      page.evaluate(() => etcdscope.drawn().marks.find(({ kind }) => kind === 'revision'))
    await expect.poll(findRevision).toBeDefined()
    await waitForQuiet(page)
    const [x, y, , height] = (await findRevision())!.box
    await page.mouse.click(x + height / 2, y + height / 2)
    const details = page.getByRole('main').getByText(/^resourceVersion \d+ · created/)
    await expect(details).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(details).toBeHidden()
    await waitForStep(page)
  })
  await test.step('exploring while a step plays pauses it', async () => {
    await page.goto(`${site}#scene=${APPLY}&step=3&motion=full`)
    await expect(page.getByRole('banner')).toContainText('3 of')
    await waitForStep(page)
    await page.getByRole('button', { name: storyTitle(APPLY) }).click()
    // The page presses both, so that the step cannot end in between.
    await page.getByRole('menuitem', { name: 'Explore from here' }).evaluate(async (explore: HTMLElement) => {
      document.querySelector<HTMLElement>('[aria-keyshortcuts=ArrowRight]')!.click()
      while (!etcdscope.state().playing) await new Promise(requestAnimationFrame)
      explore.click()
    })
    await expect(page.locator('[data-story=takenOver]')).toBeVisible()
    await expect(clusterTab).toBeVisible()
    expect(await page.evaluate(() => etcdscope.state().playing)).toBe(false)
    await returnToStory()
  })
  await test.step('on a phone, the page names its source and explains why it is read-only', () =>
    expectReadOnlyOnPhone(page))
})

test('on a phone, an embed names its source and explains why it is read-only', async ({ page, site }) => {
  await page.setViewportSize(PHONE)
  await page.goto(`${site}#scene=${APPLY}&embed=stage+narration&controls=play`)
  await waitForStep(page)
  await expectReadOnlyOnPhone(page)
})

/** Returns the gzipped size of the files that opening a story downloads, with an empty cache. */
async function measureDownload(browser: Browser, hash: string): Promise<number> {
  const requested = new Set<string>()
  const site = await serveSite({ onRequest: (path) => requested.add(path) })
  const page = await browser.newPage()
  await page.goto(`${site.url}#${hash}&step=2`)
  await waitForStep(page)
  await page.waitForLoadState('networkidle')
  await page.close()
  let bytes = 0
  // Iterate over a copy, because fetching a file requests it again.
  for (const path of Array.from(requested)) {
    const response = await fetch(new URL(path, site.url))
    bytes += gzipSync(await response.arrayBuffer()).length
  }
  await site.close()
  return bytes
}

const measureRecording = (name: string): number => gzipSync(JSON.stringify(readSession(name))).length

test('a story downloads at most 300 kB more than a lesson', async ({ browser }) => {
  test.slow()
  const lesson = await measureDownload(browser, 'lesson=revisions')
  // The stories share their code, so CI measures only the one with the largest recording.
  const largestFirst = STORIES.toSorted((a, b) => measureRecording(b) - measureRecording(a))
  for (const name of IS_NIGHTLY_SCALE ? largestFirst : largestFirst.slice(0, 1)) {
    const extra = (await measureDownload(browser, `scene=${name}`)) - lesson
    expect(extra, name).toBeLessThanOrEqual(MAX_EXTRA_BYTES)
  }
})

test('the playground loads the picture only once it shows a store that Kubernetes uses', async ({
  page,
  site,
}) => {
  const fetched: string[] = []
  page.on('request', (request) => {
    if (/\/[\w-]*pictures-[\w-]+\.js$/.test(request.url())) fetched.push(request.url())
  })
  const listItems = () => page.evaluate(() => JSON.stringify(etcdscope.drawn().marks))
  await page.goto(`${site}#page=playground&view=revisions`)
  await page.waitForFunction(() => typeof etcdscope === 'object')
  await page.evaluate(() => etcdscope.ready())
  await page.evaluate(() => etcdscope.act('etcdctl put color red'))
  await expect.poll(listItems).toContain('color')
  expect(fetched).toEqual([])
  const namespace = JSON.stringify({ apiVersion: 'v1', kind: 'Namespace' })
  await page.evaluate(
    (line) => etcdscope.act(line),
    `etcdctl put /registry/namespaces/default '${namespace}'`,
  )
  await expect(page.getByTestId('stage').locator('svg').getByText('kube-apiserver')).toBeVisible()
  expect(fetched).toHaveLength(1)
})
