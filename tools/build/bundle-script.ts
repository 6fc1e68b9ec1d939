import { build, type Plugin } from 'esbuild'
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

import { LANGS } from '../../src/base/lang.ts'

/**
 * Bundles a file and its imports into one minified classic script.
 * @param path Relative to `src/`.
 * @param constants Global names to replace with these values.
 */
export async function bundleScript(
  path: string,
  constants: Readonly<Record<string, unknown>> = {},
): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL(`../../src/${path}`, import.meta.url))],
    bundle: true,
    minify: true,
    format: 'iife',
    target: 'es2022',
    write: false,
    plugins: [EAGER_GLOB_PLUGIN],
    define: Object.fromEntries(
      Object.entries(constants).map(([name, value]) => [name, JSON.stringify(value)]),
    ),
  })
  return outputFiles[0]?.text ?? ''
}

const EAGER_GLOB =
  /import\.meta\.glob<[^(]+>\(\s*'(.+)',\s*\{\s*eager: true,\s*import: '(\w+)',?\s*\},?\s*\)/g

/**
 * Implements one form of Vite's `import.meta.glob` for esbuild: `{ eager: true, import: 'name' }`, where `*` is a
 * language. The standalone scripts use it to collect their few strings from the language folders.
 */
const EAGER_GLOB_PLUGIN: Plugin = {
  name: 'eager-glob',
  setup(bundler) {
    bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => {
      const imports: string[] = []
      const code = readFileSync(path, 'utf8').replaceAll(EAGER_GLOB, (_, pattern: string, name: string) => {
        const entries = LANGS.map((lang) => {
          const local = `glob$${imports.length}`
          imports.push(`import { ${name} as ${local} } from '${pattern.replace('*', lang)}'\n`)
          // `pickByLang` reads only the name of the folder.
          return `'${lang}/': ${local}`
        })
        return `{ ${entries.join(', ')} }`
      })
      return { contents: imports.join('') + code, loader: 'ts' }
    })
  },
}

/** Returns `<prefix>-<content hash>.js`, a name that browsers may cache forever. */
export function contentHashedFileName(prefix: string, source: string): string {
  return `${prefix}-${createHash('sha256').update(source).digest('hex').slice(0, 8)}.js`
}
