/** The supported browsers. The build compiles for them, and a test checks that the README names them. */

const OLDEST_VERSIONS = { Chrome: '120', Edge: '120', Firefox: '125', Safari: '17.4' }

/** Returns the browsers as Vite's `build.target`. Safari on iOS needs some prefixes that it does not need on macOS. */
export function getBuildTarget(): string[] {
  const versions = { ...OLDEST_VERSIONS, iOS: OLDEST_VERSIONS.Safari }
  return Object.entries(versions).map(([name, version]) => name.toLowerCase() + version)
}

/** The browsers as a reader knows them, such as `Chrome 120`. */
export const OLDEST_BROWSERS = Object.entries(OLDEST_VERSIONS).map((browser) => browser.join(' '))

/** Returns false in an older browser. It tests the last feature that we use to arrive in Chrome, Firefox and Safari, in that order. */
export function isBrowserSupported(): boolean {
  return 'canParse' in URL && 'showPopover' in HTMLElement.prototype && 'checkVisibility' in Element.prototype
}
