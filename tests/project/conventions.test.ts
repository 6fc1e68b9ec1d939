import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

import { DEFAULT_LANG, LANGS, otherLangs } from '../../src/base/lang.ts'
import { CONTAINER_HEIGHTS, CONTAINER_WIDTHS, HEIGHTS, WIDTHS } from '../../src/web/ui/kit/breakpoints.ts'
import { FONT_SIZE, WEIGHT } from '../../src/renderer/graphics/measures.ts'

/** Checks the project conventions that no linter covers (CONTRIBUTING.md). */

const root = fileURLToPath(new URL('../..', import.meta.url))
const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
  cwd: root,
  encoding: 'utf8',
})
  .split('\n')
  .filter((file) => file !== '' && existsSync(root + file))
const code = files.filter(
  (file) => /\.(ts|tsx|mjs|js|css)$/.test(file) && !file.startsWith('tests/fixtures/'),
)
/** A feature's counterparts of the top-level `bench/`, `e2e/` and `tests/`. */
const FEATURE_TESTS = /^src\/features\/[^/]+\/(bench|e2e|recorder|tests)\//
const source = code.filter((file) => /^(src|tests\/support)\//.test(file) && !FEATURE_TESTS.test(file))
const read = (file: string): string => readFileSync(root + file, 'utf8')

/** Text catalogs and design tokens are exempt from the length limit. */
const LENGTH_EXEMPT = /(\/i18n\/|tokens\.css$)/

test('the convention checks find the source files', () => {
  expect(source.length).toBeGreaterThan(20)
})

test('no source file is longer than 500 lines, and no test file longer than 800', () => {
  const tooLong = source
    .filter((file) => !LENGTH_EXEMPT.test(file))
    .map((file) => ({ file, lines: read(file).split('\n').length - 1 }))
    .filter(({ file, lines }) => lines > (file.includes('.test.') ? 800 : 500))
  expect(tooLong).toEqual([])
})

test('no comment defers work or suppresses a lint or type error', () => {
  const word = [
    'TO' + 'DO',
    'FIX' + 'ME',
    'eslint-' + 'disable',
    '@ts-' + 'ignore',
    '@ts-' + 'expect-error',
    'X' + 'XX',
  ]
  expect(code.filter((file) => word.some((banned) => read(file).includes(banned)))).toEqual([])
})

test('no file has a vague name such as utils or helpers', () => {
  const vague = /^(utils?|helpers?|common|types|misc|index)\.tsx?$/
  const lists = /^src\/(web\/ui\/panels|sim\/cluster\/(inputs|checkers))\/index\.ts$/
  expect(source.filter((file) => vague.test(basename(file)) && !lists.test(file))).toEqual([])
})

test('file names are kebab-case, or PascalCase for components', () => {
  const wellNamed =
    /^([a-z0-9]+(-[a-z0-9]+)*(\.(test|d|module))?\.(ts|tsx|css)|[A-Z][A-Za-z0-9]*(\.(module|test))?\.(tsx|css))$/
  const names = source.filter((file) => /\.(ts|tsx|css)$/.test(file))
  expect(names.filter((file) => !wellNamed.test(basename(file)))).toEqual([])
})

test('every feature and every folder of the engine has a README', () => {
  const folders = ['src/etcd', 'src/sim', 'src/features'].flatMap((top) =>
    readdirSync(root + top)
      .filter((name) => !name.includes('.'))
      .map((name) => `${top}/${name}`),
  )
  expect(folders.filter((folder) => !existsSync(`${root}${folder}/README.md`))).toEqual([])
})

test.each([
  ['src/sim/cluster/inputs', /satisfies Partial<SimInputHandlers>/],
  ['src/sim/cluster/checkers', /: InvariantDefinition = /],
])('every definition in %s is listed in its index.ts', (folder, one) => {
  const list = read(`${folder}/index.ts`)
  const entries = source
    .filter((file) => dirname(file) === folder && !/(index|\.test)\.ts$/.test(file) && one.test(read(file)))
    .map((file) => basename(file))
  expect(entries.length).toBeGreaterThan(3)
  expect(entries.filter((name) => !list.includes(`./${name}`))).toEqual([])
})

test('all languages have catalogs for the same areas', () => {
  const areas = (lang: string): string[] =>
    source.filter((file) => dirname(file) === `src/i18n/${lang}`).map((file) => basename(file))
  expect(areas('en').length).toBeGreaterThan(0)
  for (const lang of LANGS) expect(areas(lang)).toEqual(areas('en'))
})

test("no file mentions a registry host or a developer's local path", () => {
  const banned = /\/work\/(main|shared)|registry\.npmjs|\/root\/|localhost:\d{4}\/repository/
  expect(
    files
      .filter((file) => /\.(ts|tsx|mjs|js|md|css|html|json|yml)$/.test(file) && file !== 'package-lock.json')
      .filter((file) => file !== 'tests/project/conventions.test.ts' && banned.test(read(file))),
  ).toEqual([])
})

test('every file in bench/ is a benchmark that npm run bench can start', async () => {
  const topics = files.filter((file) => /(^|\/)bench\/[^/]+\.ts$/.test(file))
  expect(topics.length).toBeGreaterThan(0)
  for (const file of topics) {
    const { run } = (await import(`${root}${file}`)) as { run?: unknown }
    expect(run, file).toBeTypeOf('function')
  }
})

test('stripes interpolate in srgb, because Firefox blurs hard stops between oklch colors', () => {
  const stripes = source.flatMap((file) =>
    [...read(file).matchAll(/repeating-linear-gradient\([^,]*/g)].map(([begins]) => `${file}: ${begins}`),
  )
  expect(stripes.length).toBeGreaterThan(0)
  expect(stripes.filter((one) => !one.endsWith('in srgb'))).toEqual([])
})

test('no text-decoration shorthand uses a variable, because WebKit then draws no line', () => {
  expect(source.filter((file) => /text-decoration:[^;}]*var\(/.test(read(file)))).toEqual([])
})

test('browser tests tap with the helper in user-actions.ts, which waits until the target has stopped moving', () => {
  const specs = code.filter((file) => file.endsWith('.spec.ts'))
  expect(specs.filter((file) => /(?<!touchscreen)\.tap\(/.test(read(file)))).toEqual([])
})

test('the version in links matches package.json and the changelog', async () => {
  const { ETCDSCOPE_VERSION } = await import('../../src/model/recording/recording.ts')
  expect(JSON.parse(read('package.json'))).toMatchObject({ version: ETCDSCOPE_VERSION })
  expect(read('CHANGELOG.md')).toContain(`\n## ${ETCDSCOPE_VERSION}\n`)
})

/**
 * Files that may name a language. Archived exercises are frozen in the languages of their release, and a class list's
 * language need not be the page's.
 */
const LANGUAGE_EXEMPT = [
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
  const found = code
    .filter((file) => !FEATURE_TESTS.test(file))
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
  const files = source.filter((file) => file.startsWith('src/') && !file.includes('.test.'))
  expect(
    files.filter((file) => byHand.test(read(file))),
    'use formatHashParams',
  ).toEqual([])
})

test('every mark that is drawn with a background or a shadow survives forced colors', () => {
  const isMark = /(background[\w-]*|box-shadow):[^;]*(--([it]\d|term|bad|l3)|currentcolor)/
  // Buttons take the system's colors.
  const isButton = /:hover|\.(solid|send|reload|open)\b/
  const lost = source
    .filter((file) => file.endsWith('.css'))
    .flatMap((file) =>
      [...read(file).matchAll(/(?<=^|[{};])([^{};]*)\{((?:[^{};]*;)*)/g)]
        .filter(([rule, selector = '']) => isMark.test(rule) && !isButton.test(selector))
        .filter(([rule]) => !rule.includes('forced-color-adjust'))
        .map(([, selector = '']) => `${file}: ${selector.trim()}`),
    )
  expect(lost, 'add forced-color-adjust: none').toEqual([])
})

test('a selector that goes on after :has() ends in a class, an attribute or a tag', () => {
  // Otherwise Chromium restyles everything below each element that a :has() is about, such as the body, when any text changes.
  const endsInWildcard = /:has\(\)\S* (.* )?(\*|(:(not|has)\(\))+)$/
  const omitArguments = (selectors: string): string =>
    selectors.replace(/:(has|not)\(([^()]|\([^()]*\))*\)/g, ':$1()')
  const slow = source
    .filter((file) => file.endsWith('.css'))
    .flatMap((file) =>
      [...read(file).matchAll(/(?<=^|[{};/])([^{};/]*)\{/g)]
        .flatMap(([, selectors = '']) => omitArguments(selectors).split(','))
        .filter((selector) => endsInWildcard.test(selector.trim()))
        .map((selector) => `${file}: ${selector.trim()}`),
    )
  expect(slow).toEqual([])
})

test('every size query uses a breakpoint from breakpoints.ts, with < or >=', () => {
  const media = { width: Object.values(WIDTHS), height: Object.values(HEIGHTS) }
  const allowed: Record<string, Record<string, readonly number[]>> = {
    media,
    container: {
      width: [...media.width, ...Object.values(CONTAINER_WIDTHS)],
      height: Object.values(CONTAINER_HEIGHTS),
    },
  }
  const stray = source.flatMap((file) =>
    [...read(file).matchAll(/@(media|container)[^{]*/g)].flatMap(([query, kind = '']) =>
      [...query.matchAll(/\([^()]*(width|height)[^()]*\)/g)]
        .filter(
          ([condition, axis = '']) =>
            !/^\((\d+px <= )?\w+ ?(<|>=) ?\d+px\)$/.test(condition) ||
            condition.match(/\d+/g)!.some((size) => !allowed[kind]![axis]!.includes(Number(size))),
        )
        .map(([condition]) => `${file}: @${kind} ${condition}`),
    ),
  )
  expect(stray).toEqual([])
  const scripts = source.filter((file) => /(?<!breakpoints|\.test)\.tsx?$/.test(file))
  expect(scripts.filter((file) => /['`]\((min-|max-)?(width|height)[: ]/.test(read(file)))).toEqual([])
})

test('font weights and fixed font sizes come from the type scale', () => {
  // A font face lists a range of weights. The static pages do not load the tokens.
  const literal =
    /font-weight: \d+;|font(-size)?: (\d{3} |(var\(\S+\) )?[\d.]+px)|\bweight(:| =) [^,\n]*\b[4-9]\d0\b(?! \d)/
  const styled = source.filter((file) =>
    /^src\/(web|renderer|features)\/.*(?<!\.test)\.(css|tsx?)$/.test(file),
  )
  expect(styled.filter((file) => literal.test(read(file).replaceAll(/@font-face[^}]*/g, '')))).toEqual([])
  const tokens = read('src/web/app/tokens.css')
  for (const [name, weight] of Object.entries(WEIGHT)) expect(tokens).toContain(`--fw-${name}: ${weight};`)
  for (const [name, size] of Object.entries(FONT_SIZE)) expect(tokens).toContain(`--fs-${name}: ${size}px;`)
})
