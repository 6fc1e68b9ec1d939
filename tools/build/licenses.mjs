import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'

/** Writes `dist/licences.txt` with the licenses of etcdscope and of every package that may be bundled in the page. */
const root = fileURLToPath(new URL('../..', import.meta.url))
const packages = execFileSync('npm', ['ls', '--omit=dev', '--all', '--parseable'], {
  cwd: root,
  encoding: 'utf8',
})
  .trim()
  .split('\n')
  .filter((folder) => relative(root, folder) !== '' && existsSync(folder))
// The fonts are development dependencies, but the site contains subsets of them.
const fonts = join(root, 'node_modules/@fontsource-variable')
packages.push(...readdirSync(fonts).map((name) => join(fonts, name)))

const COPYRIGHT_LINE = /^ *Copyright (?:\(c\)|©|\d{4}).*\n/gim
/** Each license's terms are printed once, below the packages that use them and their copyright lines. */
const packagesByTerms = new Map()
for (const folder of [...new Set(packages)].sort()) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const file = readdirSync(folder).find((entry) => /^(licen[cs]e|copying)/i.test(entry))
  const text = file === undefined ? `Licence: ${license}` : readFileSync(join(folder, file), 'utf8').trim()
  const terms = text.replaceAll(COPYRIGHT_LINE, '')
  const heading = `${name} ${version}\n${(text.match(COPYRIGHT_LINE) ?? []).join('')}`
  packagesByTerms.set(terms, [...(packagesByTerms.get(terms) ?? []), heading])
}
const texts = [...packagesByTerms].map(([terms, headings]) => [...headings, terms.trim()].join('\n'))
const own = ['NOTICE', 'LICENSE'].map((file) => readFileSync(join(root, file), 'utf8').trim()).join('\n\n')
writeFileSync(join(root, 'dist/licences.txt'), [own, ...texts].join(`\n\n${'-'.repeat(80)}\n\n`) + '\n')
console.log(`licences: of ${new Set(packages).size} packages`)
