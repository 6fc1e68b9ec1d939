/**
 * The scripts of the site that are not ES modules, and which Vite's build therefore cannot produce. A page's boot script must
 * run before the first paint, and where modules cannot load. Other sites load `etcd-scope.js` from any origin, without CORS.
 */
import { fileURLToPath } from 'node:url'
import { build, type Plugin, type Rolldown } from 'vite'

import { LANGS } from '../../src/base/lang.ts'
import { FRAME_COPY } from '../../src/embed/frame-url.ts'
import { buildElementStyleSheet } from '../../src/embed/style-sheet.ts'
import { findFile, listImportedFiles } from './bundle-files.ts'

/** Global names, with the expressions that replace them. */
type Defines = Record<string, string>

/** A boot script also reports an unsupported browser, which must be able to parse it. */
const BOOT_TARGET = ['chrome80', 'firefox78', 'safari14']

/**
 * `etcd-scope.js` keeps its class fields and `#private` members, which Safari 15 and Firefox 90 can parse. Compiling them
 * away would add 0.9 kB of gzip to every page with a figure.
 */
const ELEMENT_TARGET = ['es2022']

/** Each page's boot script, relative to `src/`, its entry in `vite.config.ts`, and its controls' chunk in `chunks.ts`. */
const PAGES = {
  'index.html': { boot: 'web/boot/main.ts', entry: 'page', controls: 'app-controls' },
  'embed.html': { boot: 'web/boot/embed-main.ts', entry: 'embed', controls: 'controls' },
}

/** Adds its boot script and preload links to each page, and writes the files of `<etcd-scope>`. Their names have no hash, because other sites refer to them. */
export function classicScriptsPlugin(): Plugin {
  return {
    name: 'classic-scripts',
    apply: 'build',
    generateBundle: {
      // The scripts contain the names of the other files, and Vite has written the pages by then.
      order: 'post',
      async handler(_options, bundle) {
        const emit = (fileName: string, source: string | Uint8Array): void =>
          void this.emitFile({ type: 'asset', fileName, source })
        for (const [html, { boot, entry, controls }] of Object.entries(PAGES)) {
          const page = bundle[html] as Rolldown.OutputAsset
          const links = listMissingUrls(bundle, String(page.source), entry)
            .map((url) => `<link rel="preload" as="script" crossorigin href="${url}">`)
            .join('')
          const urls = defineBootUrls(bundle, String(page.source) + links, controls)
          const source = await bundleScript(boot, urls, BOOT_TARGET)
          const script = this.getFileName(this.emitFile({ type: 'asset', name: 'boot.js', source }))
          // The links come second, because a browser requests only six files at a time over HTTP/1.1.
          page.source = String(page.source).replace('<body>', `$&<script src="./${script}"></script>${links}`)
          if (html === 'embed.html') emit(FRAME_COPY, page.source)
        }
        const ENGINE_PATH = JSON.stringify(findFile(bundle, 'worker/start'))
        emit('etcd-scope.js', await bundleElementScript({ ENGINE_PATH }))
        emit('etcd-scope.css', buildElementStyleSheet())
      },
    },
  }
}

/** Returns the URLs of a chunk and its imports, apart from those that a page's HTML already loads. */
function listMissingUrls(bundle: Rolldown.OutputBundle, html: string, chunk: string): readonly string[] {
  return listImportedFiles(bundle, [findFile(bundle, chunk)], 'static')
    .filter((file) => !html.includes(file))
    .map((file) => `./${file}`)
}

/** Returns the constants of `src/web/boot/boot.ts`. */
function defineBootUrls(bundle: Rolldown.OutputBundle, html: string, controls: string): Defines {
  const listUrls = (chunk: string): readonly string[] => listMissingUrls(bundle, html, chunk)
  return {
    WORKER_URL: JSON.stringify(`./${findFile(bundle, 'worker-main')}`),
    PRELOAD_URLS: JSON.stringify({
      controls: listUrls(controls),
      ...Object.fromEntries(LANGS.map((lang) => [lang, listUrls(`lang/${lang}-startup`)])),
    }),
  }
}

/** Returns the code of `etcd-scope.js`. It is ASCII, because a classic script is decoded like its host page. */
export async function bundleElementScript(define: Defines = {}): Promise<string> {
  const code = await bundleScript('embed/etcd-scope.ts', define, ELEMENT_TARGET)
  return code.replaceAll(
    /[\u0080-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/**
 * Bundles a file and its imports into one minified classic script.
 * @param path Relative to `src/`.
 */
async function bundleScript(path: string, define: Defines, target: string[]): Promise<string> {
  const root = fileURLToPath(new URL('../..', import.meta.url))
  const { output } = (await build({
    root,
    configFile: false,
    logLevel: 'warn',
    define,
    build: {
      target,
      write: false,
      rolldownOptions: { input: `${root}src/${path}`, output: { format: 'iife' } },
    },
  })) as Rolldown.RolldownOutput
  return output[0].code
}
