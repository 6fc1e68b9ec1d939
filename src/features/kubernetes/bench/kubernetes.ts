import { chromium } from '@playwright/test'
import { fileURLToPath } from 'node:url'

import { findRecordingName } from '../../../story/recorded-session.ts'
import { readGuide, readSession } from '../../../node/read-guide.ts'
import { prebuiltStoryPath } from '../../../web/session/story/prebuilt-request.ts'
import { encodePrebuiltFile } from '../../../web/session/story/prebuilt-story.ts'
import { playBuiltInStory } from '../../../../tests/support/play-story.ts'
import { BROWSER_ARGS, findBrowser } from '../../../../tools/find-browser.mjs'
import { serveStaticFiles } from '../../../node/static-files.ts'
import type { BenchResult } from '../../../../bench/engine.ts'
import { installCodecs } from '../../../model/application.ts'
import { kubernetes } from '../worker/codec.ts'

const TARGET_MS = 2000

/** Returns a script that clicks a story in Learn, and resolves to the milliseconds until its first step is drawn. */
const timeOpening = (name: string): string => `new Promise((done) => {
  const start = performance.now()
  document.querySelector('[data-opens=${name}]').click()
  requestAnimationFrame(function check() {
    if (document.querySelector('[data-story=here]') && etcdscope.drawn().marks.length > 0) done(performance.now() - start)
    else requestAnimationFrame(check)
  })
})`

/** Measures the time from a click in Learn to the live picture of each recorded story, with an empty cache. */
export async function run(): Promise<BenchResult[]> {
  installCodecs({ kubernetes })
  const stories = [...readGuide('en').cards.values()].filter(({ text }) => findRecordingName(text) !== null)
  // The benchmarks' build has no guide pages, so this adds the one kind that a story needs.
  const prebuilt = new Map(
    stories.map(({ name, text }) => [
      prebuiltStoryPath('en', name),
      encodePrebuiltFile(
        new Map([
          [
            name,
            {
              text,
              session: readSession(findRecordingName(text) ?? ''),
              story: playBuiltInStory(name),
            },
          ],
        ]),
      ),
    ]),
  )
  const site = await serveStaticFiles({
    root: fileURLToPath(new URL('../../../../dist/', import.meta.url)),
    render: (path) => prebuilt.get(path) ?? null,
  })
  const browser = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
  try {
    const results: BenchResult[] = []
    for (const { name } of stories) {
      const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
      await page.goto(`${site.url}#page=learn`)
      await page.locator(`[data-opens=${name}]`).waitFor()
      await page.evaluate('etcdscope.ready()')
      const value = await page.evaluate<number>(timeOpening(name))
      results.push({ name: `${name}: click to live picture`, value, unit: 'ms', max: TARGET_MS })
      await page.close()
    }
    return results
  } finally {
    await browser.close()
    await site.close()
  }
}
