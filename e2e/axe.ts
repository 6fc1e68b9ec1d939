import AxeBuilder from '@axe-core/playwright'
import type { Page } from '@playwright/test'

/** Runs axe on the page and returns one line per violated rule, with the offending elements. */
export async function axeViolations(page: Page): Promise<readonly string[]> {
  // Without frames, legacy mode checks the same rules and saves loading axe into a second tab.
  const axe = new AxeBuilder({ page }).setLegacyMode(page.frames().length === 1)
  const { violations } = await axe.options({ resultTypes: ['violations'] }).analyze()
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.target.join(' ')).join(', ')}`)
}
