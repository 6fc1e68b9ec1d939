import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { expect, test } from 'vitest'

import { DEFAULT_LANG, LANGS, otherLangs } from '../src/base/lang.ts'

/** Checks the project conventions that no linter covers (CONTRIBUTING.md). */

const root = fileURLToPath(new URL('..', import.meta.url))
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
const FEATURE_TESTS = /^src\/features\/[^/]+\/(bench|e2e|tests)\//
const source = code.filter((file) => /^(src|tests\/support)\//.test(file) && !FEATURE_TESTS.test(file))
const read = (file: string): string => readFileSync(root + file, 'utf8')

/**
 * Line limits for files that are known to be too long. A limit may only be lowered, and each entry is technical debt.
 */
const KNOWN_LONG: Readonly<Record<string, number>> = {}

/** Text catalogs and design tokens are exempt from the length limit. */
const LENGTH_EXEMPT = /(\/i18n\/|tokens\.css$)/

test('the convention checks find the source files', () => {
  expect(source.length).toBeGreaterThan(20)
})

test('no source file is longer than 500 lines, and no test file longer than 800', () => {
  const tooLong = source
    .filter((file) => !LENGTH_EXEMPT.test(file))
    .map((file) => ({ file, lines: read(file).split('\n').length - 1 }))
    .filter(({ file, lines }) => lines > (KNOWN_LONG[file] ?? (file.includes('.test.') ? 800 : 500)))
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

/** The most recognizable words of the project's former private dialect, and what to write instead. */
const DIALECT: Readonly<Record<string, string>> = {
  whoever: 'the caller, the user, any member that',
  anew: 'again',
  'mend(s|ed|ing)?': 'fix, repair, restore',
  shall: 'should, must',
  'lens(es)?': 'panel',
  'tapes?': 'timeline',
  'lecture hall': 'presentation mode',
  rubbish: 'garbage',
  'time-outs?': 'timeout',
}

/** Lines that must keep such a word: a token that fuzz seeds depend on. */
const DIALECT_EXCEPTIONS = /token : 'anew'/

/** Returns each use of a dialect word in a text, also inside a camelCase name, with its replacement. */
function findDialect(text: string, dialect = DIALECT): readonly string[] {
  const words = text.replace(/([a-z])([A-Z])/g, '$1 $2').replaceAll('_', ' ')
  return Object.entries(dialect).flatMap(([pattern, instead]) => {
    const found = new RegExp(`\\b${pattern}\\b`, 'i').exec(words)
    return found === null ? [] : [`"${found[0]}" (write: ${instead})`]
  })
}

test('the dialect check finds words in prose and in names, but not inside other words', () => {
  expect(['Whoever acts', 'useLensAnswer', 'TAPE_HEIGHT'].map((text) => findDialect(text).length)).toEqual([
    1, 1, 1,
  ])
  expect(findDialect('recommended a shallow taper')).toEqual([])
})

test('code and documentation do not use the old dialect', () => {
  const docs = files.filter((file) => file.endsWith('.md') && !/^(guide|tests\/fixtures)\//.test(file))
  const uses = [...code, ...docs]
    .filter((file) => file !== 'tests/tidy.test.ts')
    .flatMap((file) => [file, ...read(file).split('\n')].map((line, i) => ({ where: `${file}:${i}`, line })))
    .filter(({ where, line }) => !DIALECT_EXCEPTIONS.test(where + line))
    .flatMap(({ where, line }) => findDialect(line).map((use) => `${where}: ${use}`))
  expect(uses).toEqual([])
})

/** Words that are ordinary English in a sentence, but dialect in a name. */
const NAME_DIALECT: Readonly<Record<string, string>> = {
  '(tells?|told|says?|said)': 'caption, headline, report',
  manner: 'mode',
  '(un)?judged?': 'check, verify',
  believed: 'known',
  stranger: 'untrusted, cluster mismatch',
  calm: 'idle',
  came: 'outcome',
  lonely: 'isolated',
  struck: 'truncated, superseded',
  rivalled: 'contested',
  director: 'auto',
  'refusals?': 'rejection, error',
  hall: 'presentation',
  shelf: 'bug catalog',
  deck: 'playback controls',
  night: 'dark, incident',
  abreast: 'row',
  ink: 'color',
  lit: 'highlighted',
  news: 'notable',
  '(stage|sequence|frame|poster)[ -]scene': 'drawing',
  'timeline[ -]marks?': 'timeline marker',
}

/** String literals that are dialect, although a variable may have the same name. */
const LITERAL_DIALECT = ["'reader'", "'words'", "'truth'"]

/** Names that are part of a public interface, as `file: name`. */
const PUBLIC_NAMES = [
  // A key in the output of `story --json`.
  /^src\/node\/cli\/story\.ts: say$/,
  // The argument of `seek('next refusal')`.
  /\/(messages|user-error(-text)?|js-api|jump|JumpToEventRows|find-position)\.tsx?: '?refusal'?$/,
]

/** Returns a module's identifiers and, in single quotes, its string literals that look like names. */
function listNames(file: string, text: string): readonly string[] {
  const names = new Set<string>()
  const visit = (node: ts.Node): void => {
    if (ts.isIdentifier(node)) names.add(node.text)
    if (ts.isStringLiteral(node) && /^[a-z][\w.-]*$/.test(node.text)) names.add(`'${node.text}'`)
    ts.forEachChild(node, visit)
  }
  visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest))
  return [...names]
}

function findNameDialect(name: string): readonly string[] {
  return LITERAL_DIALECT.includes(name) ? ['(write: user, message, bool)'] : findDialect(name, NAME_DIALECT)
}

test('the name check finds identifiers and literals, but not comments or sentences', () => {
  const names = listNames('a.ts', `const isCalm = f('told', 'reader', reader, 'as it said') // struck`)
  expect(names.filter((name) => findNameDialect(name).length > 0)).toEqual(['isCalm', "'told'", "'reader'"])
})

test('file names, identifiers and string literals do not use the old dialect', { timeout: 120_000 }, () => {
  const uses = source
    .filter((file) => /^src\/.*(?<!\.test)\.tsx?$/.test(file))
    .flatMap((file) =>
      [file, ...listNames(file, read(file))]
        .filter((name) => !PUBLIC_NAMES.some((pattern) => pattern.test(`${file}: ${name}`)))
        .flatMap((name) => findNameDialect(name).map((use) => `${file}: ${name} ${use}`)),
    )
  expect(uses).toEqual([])
})

test('the renderer does not use the word scene, which means a kind of story', () => {
  const renderer = source.filter((file) => /^src\/web\/(renderer|ui\/stage)\//.test(file))
  expect(renderer.length).toBeGreaterThan(20)
  expect(renderer.filter((file) => /scene/i.test(file + read(file)))).toEqual([])
})

test('no file has a vague name such as utils or helpers', () => {
  const vague = /^(utils?|helpers?|common|types|misc|index)\.tsx?$/
  const lists = /^src\/(web\/ui\/panels|sim\/cluster\/(faults|checkers))\/index\.ts$/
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
  ['src/sim/cluster/faults', /satisfies Partial<SimInputHandlers>/],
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
    source.filter((file) => dirname(file) === `src/web/i18n/${lang}`).map((file) => basename(file))
  expect(areas('en').length).toBeGreaterThan(0)
  for (const lang of LANGS) expect(areas(lang)).toEqual(areas('en'))
})

test("no file mentions a registry host or a developer's local path", () => {
  const banned = /\/work\/(main|shared)|registry\.npmjs|\/root\/|localhost:\d{4}\/repository/
  expect(
    files
      .filter((file) => /\.(ts|tsx|mjs|js|md|css|html|json|yml)$/.test(file) && file !== 'package-lock.json')
      .filter((file) => file !== 'tests/tidy.test.ts' && banned.test(read(file))),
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

test('the version in links matches package.json and the changelog', async () => {
  const { ETCDSCOPE_VERSION } = await import('../src/model/recording/link-fingerprint.ts')
  expect(JSON.parse(read('package.json'))).toMatchObject({ version: ETCDSCOPE_VERSION })
  expect(read('CHANGELOG.md')).toContain(`\n## ${ETCDSCOPE_VERSION}\n`)
})

/** Files that may name a language. */
const LANGUAGE_EXEMPT = [
  'src/base/lang.ts',
  // Chooses a sample of languages for the screenshots.
  'tools/screens.mjs',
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
