import type { Page } from '@playwright/test'

/**
 * Returns the page's cumulative layout shift when etcdscope's scripts load only after the first paint. `waitForScripts`
 * must resolve once they have taken effect.
 */
export async function measureLayoutShift(
  page: Page,
  url: string,
  waitForScripts: () => Promise<void>,
): Promise<number> {
  const twoFrames = 'new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))'
  const painted = `new Promise((done) => new PerformanceObserver(done).observe({ type: 'paint', buffered: true })).then(() => ${twoFrames})`
  await page.route(/etcd-(scope|run)\.js$/, async (route) => {
    await page.waitForFunction('document.readyState !== "loading"')
    await page.evaluate(painted)
    await route.continue()
  })
  await page.goto(url)
  await waitForScripts()
  await page.evaluate(twoFrames)
  return page.evaluate<number>(`(() => {
    const watch = new PerformanceObserver(() => undefined)
    watch.observe({ type: 'layout-shift', buffered: true })
    return watch.takeRecords().reduce((sum, { value }) => sum + value, 0)
  })()`)
}
