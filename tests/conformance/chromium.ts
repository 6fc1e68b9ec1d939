import { type Browser, chromium } from '@playwright/test'

import { BROWSER_ARGS, findBrowser } from '../../tools/find-browser.mjs'
import type { ExternalBinary } from './install.ts'

/** Describes a launched Chromium. `onLaunch` must arrange for it to be closed. */
export function chromiumBinary(onLaunch: (browser: Browser) => void): ExternalBinary<Browser> {
  return {
    name: 'Chromium',
    remedy: 'install it and set CHROMIUM_PATH',
    async get() {
      const launched = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
      onLaunch(launched)
      return launched
    },
  }
}
