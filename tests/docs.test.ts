import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { main } from '../src/node/cli/main.ts'
import { parseHash } from '../src/web/api/url-state.ts'
import { readGuide } from '../src/node/cli/our-pages.ts'
import { LAB_VERBS } from '../src/model/script/lab-script.ts'
import { plainText, splitWords } from '../src/model/script/lab-words.ts'
import { SETTING_KEYS } from '../src/model/recording/settings.ts'
import { devtool } from './support/devtool.ts'

/** What the documentation says is there, works. */

const root = fileURLToPath(new URL('..', import.meta.url))
const read = (file: string): string => readFileSync(join(root, file), 'utf8')
const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
  cwd: root,
  encoding: 'utf8',
})
  .split('\n')
  .filter((file) => existsSync(join(root, file)) && !file.startsWith('tests/fixtures/'))
/** Files that a reader is to write, or a test makes. */
const THE_READERS = ['outage.md', 'FILE.md', 'story.md']
/** Stories are held against their runs, by `etcdscope story`. */
const papers = files.filter((file) => file.endsWith('.md') && !file.startsWith('guide/'))

test('every link of a paper leads to a file that is there, and to a heading of it', () => {
  const links = papers.flatMap((file) =>
    [...read(file).matchAll(/\]\(([^)\s]+)\)/g)].map(([, to = '']) => ({ file, to })),
  )
  expect(links.length).toBeGreaterThan(30)
  expect(links.filter(({ file, to }) => !/^https?:/.test(to) && !leads(file, to))).toEqual([])
})

test('every path that a paper names is there', () => {
  const named = papers.flatMap((file) =>
    [...withoutBlocks(read(file)).matchAll(/`([\w.-]+(?:\/[\w.-]+)*\/?)`/g)]
      .map(([, path = '']) => ({ file, path }))
      .filter(({ path }) => /^(src|scripts|tests|e2e|docs|bench)\/|\.(ts|tsx|mjs|md)$/.test(path)),
  )
  expect(named.length).toBeGreaterThan(100)
  expect(named.filter(({ file, path }) => !isThere(file, path))).toEqual([])
})

test('every paper that the code names is there', () => {
  const code = files.filter((file) => /\.(ts|tsx|mjs)$/.test(file) && file !== 'tests/docs.test.ts')
  const named = code.flatMap((file) =>
    [...read(file).matchAll(/\b((?:docs\/(?:[\w-]+\/)*)?[\w-]+\.md)\b/g)].map(([, path = '']) => ({
      file,
      path,
    })),
  )
  expect(named.length).toBeGreaterThan(3)
  expect(named.filter(({ file, path }) => !isThere(file, path))).toEqual([])
})

test('every npm script that a paper names is there', () => {
  const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> }
  const named = papers.flatMap((file) =>
    [...read(file).matchAll(/npm run (?:-s )?([\w:]+)/g)].map(([, name = '']) => name),
  )
  expect(named.length).toBeGreaterThan(5)
  expect(named.filter((name) => !(name in scripts))).toEqual([])
})

test('every address that a paper gives opens what it names', () => {
  const hashes = papers.flatMap((file) =>
    [...read(file).matchAll(/#((?:v=1|scene=|lesson=)[^\s`"<]*)/g)].map(([, hash = '']) => hash),
  )
  expect(hashes.length).toBeGreaterThan(8)
  const wrong = hashes.filter((hash) => {
    const { notes, refusals } = parseHash(hash)
    return notes.length + refusals.length > 0
  })
  expect(wrong).toEqual([])
})

test('every scene that is proposed for the pages of etcd is there', () => {
  const names = [...read('docs/etcd-website.md').matchAll(/`([\w-]+)` \|$/gm)].map(([, name = '']) => name)
  expect(names.length).toBeGreaterThan(10)
  expect(names.filter((name) => !readGuide('en').cards.has(name))).toEqual([])
})

test('every verb of lab script is explained', () => {
  const told = read('docs/lab-script.md')
  expect(LAB_VERBS.filter((name) => !new RegExp(`\`${name}[\` ]`).test(told))).toEqual([])
})

test('the settings that the address is said to take are those that it takes', () => {
  const [, table = ''] = read('docs/address.md').split('## Settings')
  const listed = [...table.matchAll(/^\| (`[^|]*) \|/gm)].flatMap(([, names = '']) =>
    [...names.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name),
  )
  expect(listed.sort()).toEqual([...SETTING_KEYS].sort())
})

describe('every example can be run as it stands:', () => {
  const here = process.cwd()
  const place = mkdtempSync(join(tmpdir(), 'etcdscope-docs-'))
  beforeAll(() => {
    for (const folder of ['src', 'tests']) symlinkSync(join(root, folder), join(place, folder))
    for (const text of papers.flatMap((file) => blocks(file, 'lab')))
      writeFileSync(join(place, /^# ([\w-]+\.lab)\n/.exec(text)?.[1] ?? 'unnamed.lab'), text)
    process.chdir(place)
  })
  afterAll(() => {
    process.chdir(here)
    rmSync(place, { recursive: true })
  })

  const commands = papers.flatMap((file) => blocks(file, 'sh').flatMap((text) => text.trim().split('\n')))
  test.each([...new Set(commands)])('%s', async (command) => {
    const [, tool, line = ''] = /^npm run -s (etcdscope|devtool) -- (.+)$/.exec(command) ?? []
    const words = splitWords(line)
    const argv = words.ok
      ? words.value.map((token) => (token.kind === 'word' ? (plainText(token.word) ?? '') : token.text))
      : []
    let [out, err] = ['', '']
    const run = tool === 'devtool' ? devtool : main
    const exit = await run(argv, { out: (text) => void (out += text), err: (text) => void (err += text) })
    expect({ exit, err: exit === 0 ? '' : err }).toEqual({ exit: 0, err: '' })
    expect(out).not.toBe('')
    // A line of a lab script that failed.
    expect(out).not.toMatch(/\(exit \d+\)/)
  })
})

/** Fenced blocks of a language. */
function blocks(file: string, language: string): readonly string[] {
  return [...read(file).matchAll(/^```(\w*)\n([^]*?)^```$/gm)].flatMap(([, of, text = '']) =>
    of === language ? [text] : [],
  )
}

function withoutBlocks(text: string): string {
  return text.replace(/^```[^]*?^```$/gm, '')
}

/** From the root, or beside whoever names it; a file may be named without its folder. */
function isThere(from: string, path: string): boolean {
  return (
    THE_READERS.includes(path) ||
    [path, join(dirname(from), path)].some((place) => existsSync(join(root, place))) ||
    files.some((file) => file.endsWith(`/${path}`))
  )
}

function leads(from: string, to: string): boolean {
  const [path = '', heading] = to.split('#')
  const file = path === '' ? from : join(dirname(from), path)
  if (!existsSync(join(root, file))) return false
  const headings = heading === undefined ? [] : [...read(file).matchAll(/^#+ (.+)$/gm)]
  return heading === undefined || headings.some(([, text = '']) => anchorOf(text) === heading)
}

function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} -]/gu, '')
    .replaceAll(' ', '-')
}
