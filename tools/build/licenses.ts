import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const LICENSES_PATH = 'licences.txt'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
/** The dependencies of the command line, which the page never bundles. */
const NODE_ONLY = ['@grpc/grpc-js', 'commander', 'mrmime', 'protobufjs', 'sirv', 'tinyglobby', 'ws']
const FONT_SCOPE = '@fontsource-variable/'
const COPYRIGHT_LINE = /^ *Copyright (?:\(c\)|©|\d{4}).*\n/gim
const TITLE_LINE = /^\s*(?:The )?(?:MIT|ISC) Licen[cs]e.*/i

/**
 * Returns the licenses of etcdscope and of the packages that it bundles.
 * @param folders Relative to the root. The default is the fonts and every package that the page may bundle.
 */
export function collectLicenses(folders = listPackageFolders()): string {
  // Each license's terms are printed once, below the packages that use them and their copyright lines.
  const packagesByTerms = new Map<string, { terms: string; headings: readonly string[] }>()
  for (const folder of folders) {
    const { name, version, license } = JSON.parse(read(folder, 'package.json')) as Record<string, string>
    const file = readdirSync(join(ROOT, folder)).find((entry) => /^(licen[cs]e|copying)/i.test(entry))
    const text = file === undefined ? `Licence: ${license}` : read(folder, file)
    const terms = text.replaceAll(COPYRIGHT_LINE, '')
    const heading = `${name} ${version}\n${(text.match(COPYRIGHT_LINE) ?? []).join('')}`
    // The same terms come with different titles, quotation marks and line breaks.
    const key = terms.replace(TITLE_LINE, '').replaceAll(/[\s"'“”]/g, '')
    const same = packagesByTerms.get(key) ?? { terms, headings: [] }
    packagesByTerms.set(key, { ...same, headings: [...same.headings, heading] })
  }
  const texts = [...packagesByTerms.values()].map(({ terms, headings }) =>
    [...headings, terms.trim()].join('\n'),
  )
  return `${[`${read('NOTICE')}\n\n${read('LICENSE')}`, ...texts].join(`\n\n${'-'.repeat(80)}\n\n`)}\n`
}

/** Returns the folders of the page's dependencies and of theirs, relative to the root. */
function listPackageFolders(): readonly string[] {
  const { packages } = JSON.parse(read('package-lock.json')) as {
    packages: Record<string, { dependencies?: object }>
  }
  const dependenciesOf = (folder: string): string[] => Object.keys(packages[folder]?.dependencies ?? {})
  const foldersOf = (name: string): string[] =>
    Object.keys(packages).filter((folder) => folder.endsWith(`node_modules/${name}`))
  const folders = new Set([
    ...dependenciesOf('')
      .filter((name) => !NODE_ONLY.includes(name))
      .flatMap(foldersOf),
    // The fonts are development dependencies, but the site contains subsets of them.
    ...Object.keys(packages).filter((folder) => folder.includes(FONT_SCOPE)),
  ])
  // The iterator also visits the folders that are added on the way.
  for (const folder of folders)
    for (const other of dependenciesOf(folder).flatMap(foldersOf)) folders.add(other)
  return [...folders].sort()
}

function read(...path: readonly string[]): string {
  return readFileSync(join(ROOT, ...path), 'utf8')
    .replaceAll('\r\n', '\n')
    .trim()
}
