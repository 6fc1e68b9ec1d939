/**
 * The two scripts of the site that are not ES modules. The boot script must run before the first paint, and where
 * modules cannot load. Other sites load `etcd-scope.js` from any origin, without CORS.
 */
import { fileURLToPath } from 'node:url'
import { build, type Plugin, type Rolldown } from 'vite'

import { LANGS } from '../../src/base/lang.ts'
import { buildElementStyleSheet } from '../../src/embed/style-sheet.ts'
import { FRAME_COPY } from '../../src/embed/frame-url.ts'

/** Global names, with the expressions that replace them. */
type Defines = Record<string, string>

/** Builds `etcd-scope.js` and `etcd-scope.css`, for `<etcd-scope>`. Their names have no hash, because other sites refer to them. */
export function elementScriptPlugin(): Plugin {
  let define: Defines = {}
  return {
    name: 'element-script',
    apply: 'build',
    configResolved: (config) => void (define = { ...config.define }),
    enforce: 'post',
    async generateBundle(_options, bundle) {
      const ENGINE_PATH = JSON.stringify(findFile(bundle, 'worker/start'))
      const source = await bundleElementScript({ ...define, ENGINE_PATH })
      this.emitFile({ type: 'asset', fileName: 'etcd-scope.js', source })
      this.emitFile({ type: 'asset', fileName: 'etcd-scope.css', source: buildElementStyleSheet() })
    },
  }
}

/** Copies the finished `embed.html` to `FRAME_COPY`. It must follow the plugins that change the page. */
export function frameCopyPlugin(): Plugin {
  return {
    name: 'frame-copy',
    generateBundle: {
      order: 'post',
      handler(_options, { 'embed.html': page }) {
        if (page?.type === 'asset')
          this.emitFile({ type: 'asset', fileName: FRAME_COPY, source: page.source })
      },
    },
  }
}

/** Returns the code of `etcd-scope.js`. It is ASCII, because a classic script is decoded like its host page. */
export async function bundleElementScript(define: Defines = {}): Promise<string> {
  const code = await bundleScript('embed/etcd-scope.ts', define)
  return code.replaceAll(
    /[\u0080-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/**
 * Builds a page's boot script, and adds it to the page.
 * @param entry Relative to `src/`.
 */
export function bootScriptPlugin(html: string, entry: string): Plugin {
  let define: Defines = {}
  return {
    name: 'boot-script',
    apply: 'build',
    configResolved: (config) => void (define = { ...config.define }),
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const page = bundle[html]
        if (page?.type !== 'asset') return
        const urlOf = (name: string): string => `./${findFile(bundle, name)}`
        const urls = {
          worker: urlOf('worker-main'),
          controls: urlOf('controls'),
          ...Object.fromEntries(LANGS.map((lang) => [lang, urlOf(`lang/${lang}-startup`)])),
        }
        const source = await bundleScript(entry, { ...define, SCRIPT_URLS: JSON.stringify(urls) })
        const script = this.getFileName(this.emitFile({ type: 'asset', name: 'boot.js', source }))
        page.source = String(page.source).replace('<body>', `$&<script src="./${script}"></script>`)
      },
    },
  }
}

/** Returns the path of the script with this name, which ends in a hash. Throws if there is none. */
function findFile(bundle: Rolldown.OutputBundle, name: string): string {
  const file = Object.keys(bundle).find((one) => one.includes(`/${name}-`) && one.endsWith('.js'))
  if (file === undefined) throw new Error(`The build has no ${name}`)
  return file
}

/**
 * Bundles a file and its imports into one minified classic script.
 * @param path Relative to `src/`.
 */
async function bundleScript(path: string, define: Defines): Promise<string> {
  const root = fileURLToPath(new URL('../..', import.meta.url))
  const { output } = (await build({
    root,
    configFile: false,
    logLevel: 'warn',
    define,
    build: {
      target: 'es2022',
      write: false,
      rolldownOptions: { input: `${root}src/${path}`, output: { format: 'iife' } },
    },
  })) as Rolldown.RolldownOutput
  return output[0].code
}
