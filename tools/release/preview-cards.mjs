import { chromium } from '@playwright/test'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'

import { BROWSER_ARGS, findBrowser } from '../find-browser.mjs'

/** Size of a link preview image. Chat apps and feeds do not accept SVG, so a browser renders it to PNG. */
const SIZE = { width: 1200, height: 630 }

/**
 * Renders SVG posters as PNG link previews. `cards` holds pairs of source and target paths, and `font` is the path of
 * the page's font file.
 */
export async function renderLinkPreviewImages(cards, font, background) {
  const browser = await chromium.launch({
    executablePath: await findBrowser(console.log),
    args: BROWSER_ARGS,
  })
  const page = await browser.newPage({ viewport: SIZE, colorScheme: 'light' })
  const face = `data:font/woff2;base64,${readFileSync(font).toString('base64')}`
  const style = `<style>@font-face{font-family:'Inter V';src:url(${face});font-weight:100 900}
body{margin:0;background:${background}}svg{display:block;width:100vw;height:auto}</style>`
  for (const [picture, card] of cards) {
    await page.setContent(style + readFileSync(picture, 'utf8'))
    mkdirSync(dirname(card), { recursive: true })
    writeFileSync(card, await page.screenshot())
  }
  await browser.close()
}
