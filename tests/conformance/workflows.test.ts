import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { strToU8, zipSync } from 'fflate'
import { beforeEach, expect, test } from 'vitest'

import { installBinaryOrSkip, runAtLowPriority } from './install.ts'
import { actionlintBinary, systemBinary } from './programs.ts'
import { scratchDir } from './scratch.ts'

/** Runs the shell steps of the Release and Pages workflows unmodified, against a stand-in for `gh`. */

/** Keeps each release as a folder in `tags`, with a file `.draft` until it is published. Fails where `gh` does. */
const FAKE_GH = `gh() {
  local dir="tags/\${3-}"
  case "$1 $2" in
    "release list") for dir in tags/*; do [ -e "$dir/.draft" ] || basename "$dir"; done ;;
    "release view") ls "$dir" ;;
    "release create") mkdir "$dir" && touch "$dir/.draft" ;;
    "release upload") [ "\${*: -1}" = --clobber ] && cp "\${@:4:$#-4}" "$dir/" ;;
    "release edit") [ "$4" = --draft=false ] && rm -f "$dir/.draft" ;;
    "release download") [ ! -e unreachable ] && cp "$dir"/etcdscope-* site/ ;;
    "workflow run") touch "started-$3" ;;
    *) return 1 ;;
  esac
}`

const root = fileURLToPath(new URL('../..', import.meta.url))
const readWorkflow = (name: string): string => readFileSync(join(root, '.github/workflows', name), 'utf8')

let workDir = ''
beforeEach(async (context) => {
  await installBinaryOrSkip(context, systemBinary('bash'))
  await installBinaryOrSkip(context, systemBinary('unzip'))
  workDir = scratchDir(context)
  putArchives('tags/v0.9.0', '0.9.0')
  putArchives('release', '0.10.0')
  put('release/SHA256SUMS', '')
})

function put(file: string, data: string | Uint8Array): void {
  mkdirSync(dirname(join(workDir, file)), { recursive: true })
  writeFileSync(join(workDir, file), data)
}

function putArchives(folder: string, version: string, page = version): void {
  const name = `etcdscope-${version}`
  put(`${folder}/${name}.zip`, zipSync({ [`${name}/index.html`]: strToU8(page) }))
  put(`${folder}/${name}.tgz`, '')
}

/** Runs the only multiline script of a workflow. */
function runScript(workflow: string, TAG = ''): void {
  const [, script] = /run: \|\n((?: {10}.*\n)+)/.exec(readWorkflow(workflow))!
  const options = { cwd: workDir, env: { ...process.env, TAG }, stdio: 'pipe' } as const
  execFileSync('bash', ['-eo', 'pipefail', '-c', `${FAKE_GH}\n${script}`], options)
}

const readPage = (folder: string): string => readFileSync(join(workDir, 'site', folder, 'index.html'), 'utf8')

test.each([
  ['no release', () => undefined],
  ['a release without files', () => mkdirSync(join(workDir, 'tags/v0.10.0'))],
  ['a draft', () => put('tags/v0.10.0/.draft', '')],
  ['the files of an earlier attempt', () => putArchives('tags/v0.10.0', '0.10.0', 'outdated')],
])('a tag with %s is published, and the site keeps the earlier version', (_what, prepare) => {
  prepare()
  runScript('release.yml', 'v0.10.0')
  expect(readdirSync(join(workDir, 'tags/v0.10.0'))).toEqual(readdirSync(join(workDir, 'release')))
  expect(existsSync(join(workDir, 'started-pages.yml'))).toBe(true)
  runScript('pages.yml')
  expect(['.', 'etcdscope-0.10.0', 'etcdscope-0.9.0'].map(readPage)).toEqual(['0.10.0', '0.10.0', '0.9.0'])
  const tarballs = readdirSync(join(workDir, 'site')).filter((file) => file.endsWith('.tgz'))
  expect(tarballs).toEqual(['etcdscope-0.10.0.tgz', 'etcdscope-0.9.0.tgz'])
})

test('a tag that differs from the package’s version makes no release', () => {
  expect(() => runScript('release.yml', 'v0.11.0')).toThrow(/etcdscope-0\.11\.0\.zip/)
  expect(readdirSync(join(workDir, 'tags'))).toEqual(['v0.9.0'])
})

test('a release without files, a draft and a prerelease leave the site’s root as it is', () => {
  mkdirSync(join(workDir, 'tags/v1.0.0'))
  putArchives('tags/v1.1.0', '1.1.0')
  put('tags/v1.1.0/.draft', '')
  putArchives('tags/v2.0.0-rc.1', '2.0.0-rc.1')
  runScript('pages.yml')
  expect(['.', 'etcdscope-2.0.0-rc.1'].map(readPage)).toEqual(['0.9.0', '2.0.0-rc.1'])
})

test('no site is made if a version cannot be downloaded', () => {
  put('unreachable', '')
  expect(() => runScript('pages.yml')).toThrow(/Command failed/)
})

test('a release waits for the tests, and runs in no environment, which would refuse its tag', () => {
  const workflow = readWorkflow('release.yml')
  expect(workflow).toMatch(/\n {2}test:\n {4}uses: \.\/\.github\/workflows\/test\.yml\n/)
  expect(workflow).toMatch(/\n {2}publish:\n {4}needs: test\n/)
  expect(workflow).not.toContain('environment:')
})

test('actionlint reports no errors in the workflows', async (context) => {
  const files = readdirSync(join(root, '.github/workflows')).map((file) => `.github/workflows/${file}`)
  expect(files).toContain('.github/workflows/test.yml')
  expect(
    await runAtLowPriority(await installBinaryOrSkip(context, actionlintBinary), files, { cwd: root }),
  ).toBe('')
})
