import { execSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { cpSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { zipSync } from 'fflate'

import { listFilesRecursively } from '../../src/node/list-files.mjs'
import { writePackage } from './write-package.ts'

const MAX_SITE_BYTES = 20_000_000

/** Builds `release/`: the site in a versioned folder, the same as a zip, the npm tarball, and their checksums. */
const root = fileURLToPath(new URL('../..', import.meta.url))
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
const name = `etcdscope-${version}`
if (!readFileSync(join(root, 'CHANGELOG.md'), 'utf8').includes(`\n## ${version}`)) {
  console.error(`CHANGELOG.md has no section for ${version}`)
  process.exit(1)
}

const texts = join(root, 'src')
const untranslated = listFilesRecursively(texts).filter((file) =>
  /: markUntranslated\(/.test(readFileSync(join(texts, file), 'utf8')),
)
if (untranslated.length > 0) console.log(`Partly untranslated: src/${untranslated.join(', src/')}`)

// On Windows, only a shell can start npm.
execSync('npm run -s build', { cwd: root, stdio: 'inherit' })
const dist = join(root, 'dist')
const siteBytes = listFilesRecursively(dist).reduce((sum, file) => sum + statSync(join(dist, file)).size, 0)
if (siteBytes > MAX_SITE_BYTES) {
  console.error(`The site has ${siteBytes} bytes, and its limit is ${MAX_SITE_BYTES}.`)
  process.exit(1)
}
const out = join(root, 'release')
const site = join(out, name)
rmSync(out, { recursive: true, force: true })
mkdirSync(out)
cpSync(dist, site, { recursive: true })
for (const file of ['LICENSE', 'NOTICE', 'CHANGELOG.md']) cpSync(join(root, file), join(site, file))

// Use a fixed modification time, so that the zip is reproducible.
const mtime = new Date('2000-01-01T12:00:00Z')
const entries = listFilesRecursively(site)
  .sort()
  .map((file) => [`${name}/${file}`, [readFileSync(join(site, file)), { mtime }]])
const zip = zipSync(Object.fromEntries(entries))
writeFileSync(join(out, `${name}.zip`), zip)
await writePackage()
// npm sorts the files, and gives them all a fixed modification time.
execSync('npm pack ./package --loglevel=error --pack-destination release', { cwd: root })
const archives = [`${name}.tgz`, `${name}.zip`]
const hashFile = (file) =>
  createHash('sha256')
    .update(readFileSync(join(out, file)))
    .digest('hex')
writeFileSync(join(out, 'SHA256SUMS'), archives.map((file) => `${hashFile(file)}  ${file}\n`).join(''))
console.log(`release/: ${name}/, ${archives.join(', ')}, SHA256SUMS`)
