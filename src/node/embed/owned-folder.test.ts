import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'

import { MANIFEST_PATH, readOwnFile, replaceOwnFiles } from './owned-folder.ts'

let site = ''
let folder = ''
beforeEach(() => {
  site = mkdtempSync(join(tmpdir(), 'etcdscope-embed-'))
  folder = join(site, 'etcdscope')
  mkdirSync(folder)
  return () => rmSync(site, { recursive: true })
})

const write = (files: Readonly<Record<string, string>>) =>
  replaceOwnFiles(folder, new Map(Object.entries(files)))
const list = (): readonly string[] => readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()

test('a second run replaces and removes its own files, and keeps the others', () => {
  write({ 'embed.html': 'old', 'stills/zh/a.svg': 'old' })
  writeFileSync(join(folder, 'notes.txt'), 'mine')
  write({ 'embed.html': 'new' })
  expect(list()).toEqual(['embed.html', MANIFEST_PATH, 'notes.txt'])
  expect(readFileSync(join(folder, 'embed.html'), 'utf8')).toBe('new')
})

test.each(['embed.html', 'stills', MANIFEST_PATH])(
  'nothing is written if someone else’s %s is in the way',
  (path) => {
    writeFileSync(join(folder, path), 'mine')
    expect(() => write({ 'etcd-scope.js': '', 'embed.html': '', 'stills/en/a.svg': '' })).toThrow(
      `${path} already exists`,
    )
    expect(list()).toEqual([path])
    expect(readFileSync(join(folder, path), 'utf8')).toBe('mine')
  },
)

test('an edited manifest or a symbolic link cannot reach a file outside the folder', () => {
  writeFileSync(join(site, 'a.svg'), 'mine')
  symlinkSync(site, join(folder, 'stills'), 'junction')
  const files = ['../a.svg', 'assets/../../a.svg', join(site, 'a.svg'), 'stills/a.svg']
  writeFileSync(join(folder, MANIFEST_PATH), JSON.stringify({ files }))
  expect(() => write({ 'stills/a.svg': '' })).toThrow('already exists')
  expect(readOwnFile(folder, 'stills/a.svg')).toBeNull()
  write({})
  expect(readFileSync(join(site, 'a.svg'), 'utf8')).toBe('mine')
})

test('a second run writes only the files that have changed', () => {
  write({ 'embed.html': 'same', 'etcd-scope.js': 'old' })
  for (const path of list()) utimesSync(join(folder, path), 0, 0)
  write({ 'embed.html': 'same', 'etcd-scope.js': 'new' })
  expect(list().filter((path) => statSync(join(folder, path)).mtimeMs > 0)).toEqual(['etcd-scope.js'])
})
