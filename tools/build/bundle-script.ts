import { build } from 'esbuild'
import { createHash } from 'node:crypto'
import { fileURLToPath } from 'node:url'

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
    define: Object.fromEntries(
      Object.entries(constants).map(([name, value]) => [name, JSON.stringify(value)]),
    ),
  })
  return outputFiles[0]?.text ?? ''
}

/** Returns `<prefix>-<content hash>.js`, a name that browsers may cache forever. */
export function hashedName(prefix: string, source: string): string {
  return `${prefix}-${createHash('sha256').update(source).digest('hex').slice(0, 8)}.js`
}
