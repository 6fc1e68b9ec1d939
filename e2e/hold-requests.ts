import type { Page } from '@playwright/test'

/** Delays every request for `url` until the returned function is called. */
export async function holdHttpRequests(page: Page, url: string | RegExp): Promise<() => void> {
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => (release = resolve))
  await page.route(url, async (route) => {
    await released
    await route.continue()
  })
  return release
}

/** Delays the page's messages to its workers until the returned function is called, which resolves to their number. */
export async function holdWorkerMessages(page: Page): Promise<() => Promise<number>> {
  const hold = await page.evaluateHandle(() => {
    const post: unknown = Reflect.get(Worker.prototype, 'postMessage')
    const held: (() => void)[] = []
    Worker.prototype.postMessage = function (this: Worker, ...args: Parameters<Worker['postMessage']>) {
      held.push(() => Worker.prototype.postMessage.apply(this, args))
    } as Worker['postMessage']
    return {
      release: () => {
        Reflect.set(Worker.prototype, 'postMessage', post)
        for (const send of held) send()
        return held.length
      },
    }
  })
  return () => hold.evaluate(({ release }) => release())
}
