/** Looks up the files of a finished build. Paths are relative to the site's root. */
import type { Rolldown } from 'vite'

/** Returns the path of the script `assets/NAME-HASH.js`. Throws if there is none. */
export function findFile(bundle: Rolldown.OutputBundle, name: string): string {
  const file = Object.keys(bundle).find((one) => one.replace(/-[\w-]{8}\.js$/, '') === `assets/${name}`)
  if (file === undefined) throw new Error(`The build has no ${name}`)
  return file
}

/** Returns these files, the chunks that they import, directly or not, and the style sheets of those chunks. */
export function listImportedFiles(
  bundle: Rolldown.OutputBundle,
  files: readonly string[],
  imports: 'static' | 'static and dynamic',
): readonly string[] {
  const found = new Set(files)
  // The iterator also visits the files that are added on the way.
  for (const file of found) {
    const chunk = bundle[file]
    if (chunk?.type !== 'chunk') continue
    const dynamic = imports === 'static' ? [] : chunk.dynamicImports
    for (const other of [...chunk.imports, ...dynamic, ...(chunk.viteMetadata?.importedCss ?? [])])
      found.add(other)
  }
  return [...found]
}
