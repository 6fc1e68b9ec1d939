/** Checks the conventions of the source code for which the linter has no rule (CONTRIBUTING.md). */
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { expect, test } from 'vitest'

import { DEFAULT_LANG, LANGS, otherLangs } from '../../src/base/lang.ts'
import { ETCDSCOPE_VERSION } from '../../src/model/recording/recording.ts'
import { CODE_FILES, FEATURE_TESTS, FILES, read, ROOT, SOURCE_FILES } from '../support/repository.ts'

test('the convention checks find the source files', () => {
  expect(SOURCE_FILES.length).toBeGreaterThan(20)
})

test('no file has a vague name such as utils or helpers', () => {
  const vague = /^(utils?|helpers?|common|types|misc|index)\.tsx?$/
  const lists = /^src\/(web\/ui\/panels|sim\/cluster\/(inputs|checkers))\/index\.ts$/
  expect(SOURCE_FILES.filter((file) => vague.test(basename(file)) && !lists.test(file))).toEqual([])
})

test('every feature and every folder of the engine has a README', () => {
  const folders = ['src/etcd', 'src/sim', 'src/features'].flatMap((top) =>
    readdirSync(ROOT + top)
      .filter((name) => !name.includes('.'))
      .map((name) => `${top}/${name}`),
  )
  expect(folders.filter((folder) => !existsSync(`${ROOT}${folder}/README.md`))).toEqual([])
})

test.each([
  ['src/sim/cluster/inputs', /satisfies Partial<SimInputHandlers>/],
  ['src/sim/cluster/checkers', /: InvariantDefinition = /],
])('every definition in %s is listed in its index.ts', (folder, one) => {
  const list = read(`${folder}/index.ts`)
  const entries = SOURCE_FILES.filter(
    (file) => dirname(file) === folder && !/(index|\.test)\.ts$/.test(file) && one.test(read(file)),
  ).map((file) => basename(file))
  expect(entries.length).toBeGreaterThan(3)
  expect(entries.filter((name) => !list.includes(`./${name}`))).toEqual([])
})

test('all languages have catalogs for the same areas', () => {
  const areas = (lang: string): string[] =>
    SOURCE_FILES.filter((file) => dirname(file) === `src/i18n/${lang}`).map((file) => basename(file))
  expect(areas('en').length).toBeGreaterThan(0)
  for (const lang of LANGS) expect(areas(lang)).toEqual(areas('en'))
})

test("no file mentions a registry host or a developer's local path", () => {
  const banned = /\/work\/(main|shared)|registry\.npmjs|\/root\/|localhost:\d{4}\/repository/
  expect(
    FILES.filter(
      (file) => /\.(ts|tsx|mjs|js|md|css|html|json|yml)$/.test(file) && file !== 'package-lock.json',
    ).filter((file) => file !== 'tests/conventions/source.test.ts' && banned.test(read(file))),
  ).toEqual([])
})

test('every file in bench/ is a benchmark that npm run bench can start', async () => {
  const topics = FILES.filter((file) => /(^|\/)bench\/(soak\/)?[^/]+\.ts$/.test(file))
  expect(topics.length).toBeGreaterThan(0)
  for (const file of topics) {
    const { run } = (await import(`${ROOT}${file}`)) as { run?: unknown }
    expect(run, file).toBeTypeOf('function')
  }
})

test('the version in links matches package.json and the changelog', () => {
  expect(JSON.parse(read('package.json'))).toMatchObject({ version: ETCDSCOPE_VERSION })
  expect(read('CHANGELOG.md')).toContain(`\n## ${ETCDSCOPE_VERSION}\n`)
})

/**
 * Files that may name a language. Archived exercises are frozen in the languages of their release, and a class list's
 * language need not be the page's.
 */
const LANGUAGE_EXEMPT = [
  'src/features/assignments/model/class-table.ts',
  'src/features/assignments/model/teacher-words.ts',
  'src/base/lang.ts',
  'src/migrations/exercise-texts.ts',
]

test('only the language folders and the list of languages name a language or contain Chinese', () => {
  const anyLang = `(${LANGS.join('|')})`
  const translated = `(${otherLangs(DEFAULT_LANG).join('|')})`
  const patterns = [
    /\p{Script=Han}/u,
    new RegExp(`([=!]==? |case )'${anyLang}'|'${anyLang}' [=!]=`),
    // A code other than the default has no use at all: as a string, a key or a folder.
    new RegExp(`['/.]${translated}\\b|\\b${translated}[:,]`),
  ]
  const found = CODE_FILES.filter((file) => !FEATURE_TESTS.test(file))
    .filter(
      (file) => /^(src|tools)\/.*(?<!\.test)\.(tsx?|mjs)$/.test(file) && !LANGUAGE_EXEMPT.includes(file),
    )
    .filter((file) => !LANGS.some((lang) => file.includes(`/i18n/${lang}/`)))
    .flatMap((file) =>
      read(file)
        .split('\n')
        .filter((line) => patterns.some((pattern) => pattern.test(line)))
        .map((line) => `${file}: ${line.trim()}`),
    )
  expect(found).toEqual([])
})

test('no source file builds the parameters of a URL by hand', () => {
  const byHand = /[#&](\w+|\$\{[^}]*\})=\$\{|\.join\('&'\)/
  const files = SOURCE_FILES.filter((file) => file.startsWith('src/') && !file.includes('.test.'))
  expect(
    files.filter((file) => byHand.test(read(file))),
    'use formatHashParams',
  ).toEqual([])
})

test('only one file of the page sends PLAY and PAUSE to the modes machine', () => {
  const senders = SOURCE_FILES.filter(
    (file) => !file.includes('.test.') && /send\(.*'(PLAY|PAUSE)'/.test(read(file)),
  )
  expect(senders).toEqual(['src/web/session/modes/playback-control.ts'])
})
