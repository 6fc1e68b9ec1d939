import type { Plugin, Rolldown } from 'vite'

/** The modules that the paint worker imports, with their dependencies. The page uses them too. */
export const RENDERER_CHUNK: Rolldown.CodeSplittingGroup = {
  name: 'renderer',
  test: /(painter.([a-z]+-animator|damage)|paint-canvas|base.lang|i18n.\w+.picture)\.ts$/,
}

/**
 * Builds the paint worker as a second entry of the page's build. Vite would bundle it separately, and a visitor would
 * download the renderer twice.
 */
export function paintWorkerPlugin(): Plugin {
  return {
    name: 'paint-worker',
    apply: 'build',
    enforce: 'pre',
    load: {
      filter: { id: /painter\.ts\?worker&url$/ },
      handler(id) {
        const chunk = this.emitFile({ type: 'chunk', id: id.replace(/\?.*/, ''), name: 'painter' })
        return `export default import.meta.ROLLUP_FILE_URL_${chunk}`
      },
    },
  }
}
