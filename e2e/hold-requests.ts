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

/** Delays the page's messages to its simulation until the returned function is called, which resolves to their number. */
export async function holdWorkerMessages(page: Page): Promise<() => Promise<number>> {
  const hold = await page.evaluateHandle(() => {
    const post: unknown = Reflect.get(MessagePort.prototype, 'postMessage')
    const held: (() => void)[] = []
    MessagePort.prototype.postMessage = function (this: MessagePort, message: unknown) {
      const send = (): void => void Reflect.apply(post as () => void, this, [message])
      // React's scheduler yields by posting null to itself.
      if (message === null) send()
      else held.push(send)
    }
    return {
      release: () => {
        Reflect.set(MessagePort.prototype, 'postMessage', post)
        for (const send of held) send()
        return held.length
      },
    }
  })
  return () => hold.evaluate(({ release }) => release())
}
