import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { subset } from 'semver'
import { expect, test } from 'vitest'

import { loadPlayer } from '../../tools/build/cached-player.ts'
import { findBundle, findOutputFolder } from '../../tools/build/node-bundle.mjs'
import { listFilesRecursively } from '../../src/node/list-files.mjs'
import { scratchDir } from '../conformance/scratch.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

test('Git for Windows checks out the same bytes as elsewhere', (context) => {
  const checkOut = (autocrlf: boolean): string => {
    const folder = scratchDir(context)
    const args = ['-c', `core.autocrlf=${autocrlf}`, 'checkout-index', '--all', `--prefix=${folder}/`]
    execFileSync('git', args, { cwd: ROOT })
    return folder
  }
  const [windows, other] = [checkOut(true), checkOut(false)]
  const files = listFilesRecursively(windows)
  expect(files).toContain('README.md')
  expect(
    files.filter((file) => !readFileSync(join(windows, file)).equals(readFileSync(join(other, file)))),
  ).toEqual([])
})

test('every package that is always installed supports each Node that we do', () => {
  const { packages } = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8')) as {
    packages: Record<string, { optional?: boolean; engines?: { node?: string } }>
  }
  const ours = packages['']?.engines?.node ?? '*'
  const narrower = Object.entries(packages).filter(
    ([, { optional, engines }]) => optional !== true && !subset(ours, engines?.node ?? '*'),
  )
  expect(narrower.map(([folder, { engines }]) => `${folder} ${engines?.node}`)).toEqual([])
})

test('the command line is bundled again only when a source has changed', async (context) => {
  const root = scratchDir(context)
  for (const folder of ['src', 'tools']) mkdirSync(join(root, folder), { recursive: true })
  writeFileSync(join(root, 'src/main.ts'), "export * from './word.ts'")
  writeFileSync(join(root, 'src/word.ts'), "export const word: string = 'old'")
  const first = fileURLToPath(await findBundle('src/main.ts', root))
  expect(readFileSync(first, 'utf8')).toContain('"old"')

  writeFileSync(first, 'cached')
  expect(readFileSync(new URL(await findBundle('src/main.ts', root)), 'utf8')).toBe('cached')

  writeFileSync(join(root, 'src/word.ts'), "export const word: string = 'new'")
  expect(readFileSync(new URL(await findBundle('src/main.ts', root)), 'utf8')).toContain('"new"')
  // A command that is running may still load its chunks.
  expect(existsSync(first)).toBe(true)

  utimesSync(dirname(first), 0, 0)
  writeFileSync(join(root, 'src/word.ts'), "export const word: string = 'newer'")
  await findBundle('src/main.ts', root)
  expect(existsSync(first)).toBe(false)
})

test("a bundle's cached output is dropped when any of its code changes, and only then", async (context) => {
  const root = scratchDir(context)
  for (const folder of ['src', 'tools']) mkdirSync(join(root, folder))
  const edit = async (file: string, text: string): Promise<string> => {
    writeFileSync(join(root, 'src', file), text)
    return findOutputFolder(await findBundle('src/main.ts', root))
  }
  writeFileSync(join(root, 'src/word.ts'), "export const word = 'old'")
  writeFileSync(join(root, 'src/lazy.ts'), "export const load = () => import('./word.ts')")
  const first = await edit('main.ts', "export const load = () => import('./lazy.ts')")
  expect(await edit('unused.ts', 'export {}')).toBe(first)
  utimesSync(first, 0, 0)
  expect(await edit('word.ts', "export const word = 'new'")).not.toBe(first)
  expect(readdirSync(dirname(first))).toHaveLength(1)
})

test('the player is built again after any edit, and only then', async (context) => {
  const root = scratchDir(context)
  for (const folder of ['guide', 'public', 'src', 'tools']) mkdirSync(join(root, folder))
  let builds = 0
  const build = () => Promise.resolve({ root, files: new Map([['build.txt', `build ${++builds}`]]) })
  const read = async () => (await loadPlayer(root, build)).files.get('build.txt')
  for (const [i, file] of [
    'embed.html',
    'guide/story.txt',
    'public/workers.html',
    'src/page.css',
  ].entries()) {
    writeFileSync(join(root, file), '')
    expect([await read(), await read()]).toEqual([`build ${i + 1}`, `build ${i + 1}`])
  }
})

test('the command line is bundled in a temporary folder if the checkout’s cache cannot be written', async (context) => {
  const root = scratchDir(context)
  for (const folder of ['src', 'tools', 'node_modules']) mkdirSync(join(root, folder))
  // Unlike a folder's mode, this also stops root.
  writeFileSync(join(root, 'node_modules/.cache'), '')
  writeFileSync(join(root, 'src/main.ts'), "export const word: string = 'built'")
  expect(await import(await findBundle('src/main.ts', root))).toMatchObject({ word: 'built' })
})
