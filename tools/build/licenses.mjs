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

const texts = [...new Set(packages)].sort().map((folder) => {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const file = readdirSync(folder).find((entry) => /^(licen[cs]e|copying)/i.test(entry))
  const text = file === undefined ? `Licence: ${license}` : readFileSync(join(folder, file), 'utf8').trim()
  return `${name} ${version}\n\n${text}`
})
const own = ['NOTICE', 'LICENSE'].map((file) => readFileSync(join(root, file), 'utf8').trim()).join('\n\n')
writeFileSync(join(root, 'dist/licences.txt'), [own, ...texts].join(`\n\n${'-'.repeat(80)}\n\n`) + '\n')
console.log(`licences: of ${texts.length} packages`)
