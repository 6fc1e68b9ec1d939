import type { Plugin } from 'vite'

import { bundleScript, contentHashedFileName } from './bundle-script.ts'
import { DEFAULT_LANG, otherLangs } from '../../src/base/lang.ts'

/** Builds `src/web/boot/main.ts` into a script that runs before the first paint, and adds it and the preloads to `index.html`. */
export function bootScriptPlugin(): Plugin {
  return {
    name: 'first-script',
    apply: 'build',
    enforce: 'post',
    generateBundle: {
      order: 'post',
      async handler(_options, output) {
        const page = output['index.html']
        if (page?.type !== 'asset') return
        const files = Object.keys(output)
        const urlOf = (prefix: string): string => {
          const name = files.find((file) => file.startsWith(`assets/${prefix}-`) && file.endsWith('.js'))
          if (name === undefined) throw new Error(`The build has no ${prefix}`)
          return `./${name}`
        }
        const source = await bundleScript('web/boot/main.ts', {
          SCRIPT_URLS: {
            page: urlOf('page'),
            worker: urlOf('worker'),
            renderer: urlOf('part-renderer'),
            tour: urlOf('part-TourStrip'),
            ...Object.fromEntries(otherLangs(DEFAULT_LANG).map((lang) => [lang, urlOf(`part-lang-${lang}`)])),
          },
        })
        const fileName = contentHashedFileName('assets/first', source)
        this.emitFile({ type: 'asset', fileName, source })
        const preloads = files
          .filter((name) => /(inter|jetbrains-mono)-latin.*woff2$/.test(name))
          .map((name) => `<link rel="preload" as="font" type="font/woff2" crossorigin href="./${name}">`)
        preloads.unshift(`<link rel="preload" as="script" href="${urlOf('part-renderer')}">`)
        page.source = String(page.source)
          .replace('<link rel="stylesheet"', `${preloads.join('')}$&`)
          .replace('<body>', `$&<script src="./${fileName}"></script>`)
      },
    },
  }
}
