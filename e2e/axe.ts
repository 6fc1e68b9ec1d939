import type { Page } from '@playwright/test'
import type Axe from 'axe-core'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'

declare const axe: typeof Axe

const AXE_PATH = createRequire(import.meta.url).resolve('axe-core/axe.min.js')

/**
 * Runs axe on the page and its frames, and returns one line per violated rule, with the offending elements. CSS animations
 * stay off afterward.
 * @param tags Selects the rules. The default is axe's own set, which lacks the target size of WCAG 2.2.
 */
export async function axeViolations(page: Page, tags?: readonly string[]): Promise<readonly string[]> {
  for (const frame of page.frames()) {
    if (await frame.evaluate(() => 'axe' in window)) continue
    await frame.evaluate(readFileSync(AXE_PATH, 'utf8'))
    await frame.evaluate(() => axe.configure({ allowedOrigins: ['<unsafe_all_origins>'] }))
  }
  for (const frame of page.frames()) await frame.evaluate(skipAnimations)
  return page.evaluate(async (values) => {
    // By default, axe skips a frame that does not answer a ping within half a second.
    const { violations } = await axe.run({
      resultTypes: ['violations'],
      pingWaitTime: 0,
      ...(values && { runOnly: [...values] }),
    })
    return violations.map(
      ({ id, nodes }) => `${id}: ${nodes.map((node) => node.target.join(' ')).join(', ')}`,
    )
  }, tags)
}

/** Runs in the browser. Text that is fading in would fail the contrast rule, even if it appears while axe runs. */
function skipAnimations(): void {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync('*, ::before, ::after { animation: none !important; transition: none !important }')
  document.adoptedStyleSheets.push(sheet)
}
