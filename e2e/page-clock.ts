import { expect, type Page } from '@playwright/test'

/** Helpers for acting in the middle of an animation without racing it. Call `page.clock.install()` before the page loads. */

/** Stops the page's clock, and with it playback. `page.clock.resume()` starts it again. */
export async function stopClock(page: Page): Promise<void> {
  // The clock can only stop in the future. Playback takes the jump for one slow frame.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000)
}

/**
 * Moves a stopped clock forward, one frame of `frameMs` at a time, until `isDone` holds. The default is the longest frame
 * that playback accepts. Choose a shorter one to catch a brief state.
 */
export async function runClockUntil(
  page: Page,
  isDone: () => Promise<boolean>,
  frameMs = 500,
): Promise<void> {
  const step = async (): Promise<boolean> => {
    await page.clock.fastForward(frameMs)
    return isDone()
  }
  await expect.poll(step, { intervals: [0], timeout: 0 }).toBe(true)
}
