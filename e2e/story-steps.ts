import { expect, type Locator, type Page } from '@playwright/test'

export function locateNextButton(page: Page): Locator {
  return page.locator('[aria-keyshortcuts=ArrowRight]')
}

/** Waits until the open story rests at a step and shows its caption. */
export function waitForStep(page: Page): Promise<void> {
  return expect(page.locator('[data-story=here]')).toBeVisible()
}

/** Goes to a step of the open story, counted from 1, by changing the URL. This is much cheaper than loading the page again. */
export async function goToStep(page: Page, step: number): Promise<void> {
  await page.evaluate((n) => (location.hash = `${location.hash.replace(/&step=\d+/, '')}&step=${n}`), step)
  await page.waitForFunction((n) => window.etcdscope?.state().step === n, step)
  await waitForStep(page)
}
