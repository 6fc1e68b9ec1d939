/** A visit with an empty cache over a slow link. */
import type { Page } from '@playwright/test'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'

import { formatSnippet } from '../src/embed/snippet.ts'
import { ARTICLE_PAGE, articlePath } from '../src/story/story-ref.ts'
import { withPage } from './support/pages.ts'
import type { Trial } from './support/trial.ts'

/** 1.6 Mbit/s, which the responses share in turns of `sliceBytes`. */
const LINK = { bytesPerMs: 200, roundTripMs: 150, sliceBytes: 8000 }

const INPUT = 'First visit at 1.6 Mbit/s'
const FIGURE_VISITS = [
  ['The first figure of *How etcd works* plays', articlePath(ARTICLE_PAGE, 'en')],
  ['A demo plays', 'files/docs.html'],
] as const

/** Reports, in any frame, when the poster starts to move, and the first canvas. The stage has one only while it plays. */
const WATCH_FOR_MOTION = `new MutationObserver((_, observer) => {
  if (document.querySelector('#poster svg')?.getAnimations({ subtree: true }).length > 0) console.info('moving')
  if (document.querySelector('[data-testid=stage] canvas') === null) return
  if (document.querySelector('[data-testid=stage] [data-mark]') !== null) return
  observer.disconnect()
  console.info('moving')
}).observe(document, { subtree: true, childList: true })`

/** Whether the stage shows the tour's write, which is `put city bern`. */
const HAS_WRITE = `document.documentElement.dataset.etcdscope === 'ready' &&
  etcdscope.drawn().marks.some(({ text }) => text?.includes('bern'))`

export async function run(trial: Trial): Promise<void> {
  if (trial.scale > 1) return
  const figure = formatSnippet('html', { site: '/', attributes: [['demo', 'election']] })
  writeFileSync(join(trial.folder, 'docs.html'), `<!doctype html><html lang="en">${figure}`)
  await visit(trial, '', async (page, start) => {
    const measure = trial.group('page', INPUT)
    await measure('First motion', () => performance.now() - start)
    await measure('First working press', async () => {
      await page.getByRole('button', { name: 'Write a key' }).first().click()
      await page.waitForFunction(HAS_WRITE, null, { polling: 50 })
      return performance.now() - start
    })
  })
  for (const [feature, path] of FIGURE_VISITS)
    await visit(trial, path, (_, start) =>
      trial.group('figure', INPUT)(feature, () => performance.now() - start),
    )
}

/** Opens a path of the site, and calls `onMotion` once its picture moves, with the `performance.now()` of the request. */
async function visit(
  trial: Trial,
  path: string,
  onMotion: (page: Page, start: number) => Promise<void>,
): Promise<void> {
  // Each visit has its own link, so that what the last page still loads does not delay it.
  const proxy = createSlowProxy(trial.site)
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const open = async (page: Page): Promise<void> => {
    await page.addInitScript(WATCH_FOR_MOTION)
    const start = performance.now()
    await Promise.all([
      page.waitForEvent('console', (message) => message.text() === 'moving'),
      page.goto(`http://127.0.0.1:${(proxy.address() as AddressInfo).port}/${path}`, { waitUntil: 'commit' }),
    ])
    await onMotion(page, start)
  }
  await withPage(trial, open, 'no-preference').finally(() => proxy.close().closeAllConnections())
}

/** Serves a site compressed, over `LINK`. The browser's own throttling would not slow its workers. */
function createSlowProxy(site: string) {
  /** The time, by `performance.now()`, at which the link will have sent all that is queued. */
  let busyUntil = 0
  return createServer(({ url = '/' }, response) => {
    const respond = async (): Promise<void> => {
      const roundTrip = sleep(LINK.roundTripMs)
      const file = await fetch(site + url.slice(1))
      const body = gzipSync(await file.arrayBuffer())
      await roundTrip
      response.writeHead(file.status, {
        'content-type': file.headers.get('content-type') ?? '',
        'content-encoding': 'gzip',
        'cache-control': 'max-age=600',
      })
      for (let from = 0; from < body.length && !response.destroyed; from += LINK.sliceBytes) {
        const slice = body.subarray(from, from + LINK.sliceBytes)
        busyUntil = Math.max(busyUntil, performance.now()) + slice.length / LINK.bytesPerMs
        await sleep(busyUntil - performance.now())
        response.write(slice)
      }
      response.end()
    }
    respond().catch(() => response.destroy())
  })
}
