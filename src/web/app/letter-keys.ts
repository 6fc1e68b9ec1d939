import { writeBrowserStorage, readBrowserStorage } from '../session/store/browser-storage.ts'

let on = readBrowserStorage('letters') !== 'off'

/** Setting for single-letter keyboard shortcuts (WCAG 2.1.4). On by default and stored per browser. */
export const letterShortcutsSetting = {
  on: (): boolean => on,
  set: (wanted: boolean): void => {
    on = wanted
    writeBrowserStorage('letters', wanted ? 'on' : 'off')
  },
}
