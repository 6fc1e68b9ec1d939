/** The cost of leaving one's own cluster for a demo and coming back, and whether many such visits leak. */
import type { Browser, Page } from '@playwright/test'
import { mean } from 'd3'
import { on, type EventEmitter } from 'node:events'

import { defined } from '../../src/base/assert.ts'
import { openUrl, pressButton, timeInput, waitForIdleBrowser, withPage } from '../support/pages.ts'
import type { Trial } from '../support/trial.ts'

const [TIMED_VISITS, MORE_VISITS] = [5, 50]

export function run(trial: Trial): Promise<void> {
  const { browser, site, group } = trial
  return withPage(trial, async (page) => {
    const open = () => timeInput(page, () => pressButton(page, 'An election'))
    const comeBack = () => timeInput(page, () => pressButton(page, 'Back to my cluster'))
    const visit = async (count: number): Promise<(readonly [number, number])[]> => {
      const times: (readonly [number, number])[] = []
      for (let i = 0; i < count; i++) times.push([await open(), await comeBack()])
      return times
    }
    const measure = group('page')
    for (const wait of ['10s', '20m']) {
      const script = `wait until leader\netcdctl put a 1\nwait ${wait}\n`
      await openUrl(page, `${site}#tour=0`)
      await page.evaluate(`etcdscope.load(${JSON.stringify({ script })})`)
      await pressButton(page, 'Write a key')
      await waitForIdleBrowser(browser)
      const times = await visit(TIMED_VISITS)
      await measure(`Open a demo after ${wait}`, () => mean(times, ([ms]) => ms) ?? NaN)
      await measure(`Back to my cluster after ${wait}`, () => mean(times, ([, ms]) => ms) ?? NaN)
    }
    const [heapMb, workers] = [await measureHeaps(browser, page), page.workers().length]
    await visit(MORE_VISITS)
    await measure('Heap before', () => heapMb, 'MB')
    await measure(`Heap after ${MORE_VISITS} more visits`, () => measureHeaps(browser, page), 'MB')
    await measure('Workers before', () => workers, 'count')
    await measure('Workers after', () => page.workers().length, 'count')
  })
}

/** A message of the DevTools protocol. Only a reply has an `id`. */
interface Reply {
  readonly id?: number
  readonly result?: { readonly usedSize?: number }
}

/** Returns the megabytes in the JavaScript heaps of a page and its workers, after garbage collection. */
async function measureHeaps(browser: Browser, page: Page): Promise<number> {
  const cdp = await browser.newBrowserCDPSession()
  const { targetInfos } = await cdp.send('Target.getTargets')
  let bytes = 0
  for (const { targetId } of targetInfos.filter(({ type, url }) => type === 'worker' || url === page.url())) {
    // Playwright has no DevTools session for a worker.
    const { sessionId } = await cdp.send('Target.attachToTarget', { targetId, flatten: false })
    const call = async (method: string): Promise<Reply> => {
      const replies = on(cdp as unknown as EventEmitter, 'Target.receivedMessageFromTarget')
      await cdp.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) })
      for await (const [{ message }] of replies as AsyncIterable<[{ message: string }]>) {
        const reply = JSON.parse(message) as Reply
        if (reply.id === 1) return reply
      }
      throw new Error('The browser has closed.')
    }
    await call('HeapProfiler.collectGarbage')
    bytes += defined((await call('Runtime.getHeapUsage')).result?.usedSize, 'a heap has a size')
  }
  await cdp.detach()
  return bytes / 1e6
}
