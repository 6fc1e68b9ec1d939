/** Checks that the links, paths, labels and settings mentioned in the documentation exist. */
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { OLDEST_BROWSERS } from '../../src/embed/browsers.ts'
import * as features from '../../src/features/web.ts'
import { getLanguagePack } from '../../src/i18n/translator.ts'
import { SETTING_BY_FLAG } from '../../src/model/recording/setting-names.ts'
import { CLUSTER_SETTING_KEYS } from '../../src/model/recording/settings.ts'
import { STORY_CLUSTER_CONDITIONS } from '../../src/story/conditions/cluster-conditions.ts'
import { parseStoryCondition } from '../../src/story/conditions/parse-condition.ts'
import { STORY_MEMBER_PREDICATES } from '../../src/story/conditions/predicates.ts'
import { STORY_METRICS } from '../../src/story/conditions/story-metrics.ts'
import { SHOW_DIRECTIVE_EXAMPLES } from '../../src/story/page/side-view.ts'
import { LAB_VERBS } from '../../src/story/script/lab-script.ts'
import { installFeatures } from '../../src/web/session/pages/features.ts'
import { listPages } from '../../src/web/session/pages/pages.ts'
import { parseUrlHash, URL_KEY_NAMES } from '../../src/web/session/url/parse-url.ts'
import { DOCUMENTS, FILES, read, ROOT } from '../support/repository.ts'

const files = FILES.filter((file) => !file.startsWith('tests/fixtures/'))
/** File names that the docs use as examples, or that a test creates or has as a fixture, and that therefore need not exist. */
const EXAMPLE_FILES = [
  'replace-cp-2-then-a-cafe.md',
  'false-ok.md',
  'copy-as-story.md',
  'outage.md',
  'FILE.md',
  'story.md',
  'my-story.md',
  'static/outage.md',
  '_static/outage.md',
  'public/outage.md',
  'docs/outage.md',
  'docs/outage.txt',
  'docs/runbook.md',
  'docs/etcdscope',
  'draft.md',
  'good.md',
  'utf16.md',
  'bad.md',
  '_index.md',
  'docs/index.md',
]

test('every relative link in the docs points to an existing file and heading', () => {
  const links = DOCUMENTS.flatMap((file) =>
    [...read(file).matchAll(/\]\(([^)\s]+)\)/g)].map(([, to = '']) => ({ file, to })),
  )
  expect(links.length).toBeGreaterThan(30)
  expect(links.filter(({ file, to }) => !/^https?:/.test(to) && !linkResolves(file, to))).toEqual([])
})

test('the README names the browsers that the build supports', () => {
  expect(read('README.md')).toContain(`${OLDEST_BROWSERS.join(', ')} or later`)
})

test('every path mentioned in the docs exists', () => {
  const named = DOCUMENTS.flatMap((file) =>
    [...withoutBlocks(read(file)).matchAll(/`([\w.-]+(?:\/[\w.-]+)*\/?)`/g)]
      .map(([, path = '']) => ({ file, path }))
      .filter(({ path }) => /^(src|scripts|tests|e2e|docs|bench)\/|\.(ts|tsx|mjs|md)$/.test(path)),
  )
  expect(named.length).toBeGreaterThan(100)
  expect(named.filter(({ file, path }) => !pathExists(file, path))).toEqual([])
})

test('every document mentioned in the code exists', () => {
  const code = files.filter(
    (file) => /\.(ts|tsx|mjs)$/.test(file) && file !== 'tests/conventions/docs.test.ts',
  )
  const named = code.flatMap((file) =>
    [...read(file).matchAll(/\b((?:docs\/(?:[\w-]+\/)*)?[\w-]+\.md)\b/g)].map(([, path = '']) => ({
      file,
      path,
    })),
  )
  expect(named.length).toBeGreaterThan(3)
  expect(named.filter(({ file, path }) => !pathExists(file, path))).toEqual([])
})

test('every npm script mentioned in the docs exists', () => {
  const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> }
  const named = DOCUMENTS.flatMap((file) =>
    [...read(file).matchAll(/npm run (?:-s )?([\w:-]+)/g)].map(([, name = '']) => name),
  )
  expect(named.length).toBeGreaterThan(5)
  expect(named.filter((name) => !(name in scripts))).toEqual([])
})

test('every label in italics in the user docs is a text of the English page', () => {
  const texts = files
    .filter((file) => /i18n\/en\/|^guide\/en\/(index|demos\/)/.test(file))
    .map(read)
    .join('\n')
  const labels = DOCUMENTS.filter((file) =>
    /^(docs\/[\w-]+|README|CHANGELOG|ARCHITECTURE)\.md$/.test(file),
  ).flatMap((file) =>
    [...withoutBlocks(read(file)).matchAll(/(?<![*\w`])\*([A-Z][^*\n]*)\*/g)].map(([, label = '']) => ({
      file,
      label,
    })),
  )
  expect(labels.length).toBeGreaterThan(100)
  expect(labels.filter(({ label }) => !labelToPattern(label).test(texts))).toEqual([])
})

test('no Vitest command in the docs has a filter after -u, which would update every snapshot', () => {
  expect(DOCUMENTS.filter((file) => /vitest [^`#\n]*(-u|--update) +\w/.test(read(file)))).toEqual([])
})

test('every URL hash in the docs parses without errors', () => {
  const hashes = DOCUMENTS.flatMap((file) =>
    [...read(file).matchAll(/#((?:v=1|(?:scene|lesson|exercise|playlist|seed|demo)=\w)[^\s`"<]*)/g)].map(
      ([, hash = '']) => hash,
    ),
  )
  installFeatures(features)
  onTestFinished(() => installFeatures({}))
  expect(hashes.length).toBeGreaterThan(8)
  const wrong = hashes.filter((hash) => parseUrlHash(hash).errors.length > 0)
  expect(wrong).toEqual([])
})

test('every lab script verb is documented', () => {
  const reference = read('docs/lab-script.md')
  expect(LAB_VERBS.filter((name) => !new RegExp(`\`${name}[\` ]`).test(reference))).toEqual([])
})

test('every flag that set accepts is documented', () => {
  const [, section = ''] = read('docs/lab-script.md').split('## Settings')
  expect(Object.keys(SETTING_BY_FLAG).filter((flag) => !section.includes(`\`${flag}\``))).toEqual([])
})

test('the documented URL keys match the table', () => {
  const [tables = ''] = read('docs/url.md').split('## Settings')
  const listed = [...tables.matchAll(/^\| (`[^|]*) \|/gm)].flatMap(([, names = '']) =>
    [...names.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name),
  )
  installFeatures(features)
  onTestFinished(() => installFeatures({}))
  const pageKeys = listPages().flatMap(({ keys = {} }) => Object.keys(keys))
  expect(new Set(listed)).toEqual(new Set([...URL_KEY_NAMES, ...pageKeys, 'set.<setting>']))
})

test('the documented URL settings match the supported ones', () => {
  const [, table = ''] = read('docs/url.md').split('## Settings')
  const listed = [...table.matchAll(/^\| (`[^|]*) \|/gm)].flatMap(([, names = '']) =>
    [...names.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name),
  )
  expect(listed.sort()).toEqual([...CLUSTER_SETTING_KEYS].sort())
})

test('docs/story-reference.md documents every condition, placeholder and `show` argument', () => {
  const actual = read('docs/story-reference.md')
  const rows = [...STORY_MEMBER_PREDICATES, ...STORY_CLUSTER_CONDITIONS]
    .filter(({ example }) => !/^MsgVote (?!from n2 to n3)/.test(example))
    .map(
      ({ example, means = '' }) =>
        `| \`${example}\` | ${means} | ${getLanguagePack('zh').formatGoal(parseStoryCondition(example))} |`,
    )
  const places = STORY_METRICS.map(({ example }) => `\`{${example}}\``)
  const shown = SHOW_DIRECTIVE_EXAMPLES.map((words) => `\`${words}\``)
  expect([...rows, ...places, ...shown].filter((line) => !actual.includes(line))).toEqual([])
})

/**
 * Returns a pattern for a whole string literal, heading or list item that says `label`. A member's name or a number may be a
 * template's placeholder, and a period or colon may follow.
 */
function labelToPattern(label: string): RegExp {
  const text = label
    .replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`)
    .replaceAll(/\b(?:n?\d+|a)\b/g, (word) => String.raw`(?:${word}|\$\{[\w.]+\})`)
  return new RegExp(`(?:['\`]|^[#-]+ )${text}(?:\\.|: )?(?:['\`]|$)`, 'm')
}

function withoutBlocks(text: string): string {
  return text.replace(/^```[^]*?^```$/gm, '')
}

/**
 * Returns whether `path` exists relative to the repository root or to the file `from`, or as the end of any file's
 * path.
 */
function pathExists(from: string, path: string): boolean {
  return (
    EXAMPLE_FILES.includes(path) ||
    [path, join(dirname(from), path)].some((dir) => existsSync(join(ROOT, dir))) ||
    files.some((file) => file.endsWith(`/${path}`))
  )
}

function linkResolves(from: string, to: string): boolean {
  const [path = '', heading] = to.split('#')
  const file = path === '' ? from : join(dirname(from), path)
  if (!existsSync(join(ROOT, file))) return false
  const headings = heading === undefined ? [] : [...read(file).matchAll(/^#+ (.+)$/gm)]
  return heading === undefined || headings.some(([, text = '']) => headingToAnchor(text) === heading)
}

function headingToAnchor(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} -]/gu, '')
    .replaceAll(' ', '-')
}
