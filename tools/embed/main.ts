/** `npm run embed`: writes the files that a documentation site needs for its figures. See `docs/embed.md`. */
import { basename, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { build, type Rolldown } from 'vite'

import { defined } from '../../src/base/assert.ts'
import { isLang, LANGS, type Lang } from '../../src/base/lang.ts'
import { runCliAsProcess } from '../../src/node/cli/program.ts'
import { toStillFile, listPlaygroundFigures, listPrebuiltFiles } from '../../src/node/prerender/figures.ts'
import { prepareRendering } from '../../src/node/prerender/site-files.ts'
import { listImportedFiles } from '../build/bundle-files.ts'
import { collectLicenses, LICENSES_PATH } from '../build/licenses.ts'
import { formatInstructions } from './instructions.ts'
import { readManifest, replaceOwnFiles, type Files } from './owned-folder.ts'
import { listFigures, verifyOwnStories } from './stories.ts'
import { UsageError } from './usage-error.ts'
import { FRAME_COPY } from '../../src/embed/frame-url.ts'

const USAGE = `npm run embed -- DIR [--lang ${LANGS.join('|')}] [STORY…]`
const HELP = `Usage: ${USAGE}

Writes the playground and all demos into DIR, and prints their snippets. Each STORY adds a built-in story by its ID, or
your own Markdown file. --lang leaves out the other languages. Running it again replaces only its own files.`

/** The files that a figure needs although its frame does not import them: the element's, the workers' and the fonts. */
const UNIMPORTED_FILES = /^etcd-scope\.|^assets\/worker|\.woff2$/

await runCliAsProcess(async (args, io) => {
  try {
    // npm runs a script in the package's folder, and tells it where the user is.
    io.out(`${await embed(args, process.env.INIT_CWD ?? process.cwd())}\n`)
    return 0
  } catch (error) {
    // A system error, such as a folder without write permission, explains itself too.
    if (!(error instanceof UsageError || (error instanceof Error && 'syscall' in error))) throw error
    io.err(`${error.message}\n`)
    return 2
  }
})

/** Runs the command, and returns what it prints. */
async function embed(args: readonly string[], cwd: string): Promise<string> {
  const { values, positionals } = parseOptions(args)
  if (values.help === true) return HELP
  const [dir = '', ...names] = positionals
  if (dir === '') throw new UsageError(`Name the folder to write to: ${USAGE}`)
  if (values.lang !== undefined && !isLang(values.lang))
    throw new UsageError(`--lang is ${LANGS.join(' or ')}, not "${values.lang}".`)
  const folder = resolve(cwd, dir)
  // Fail before the slow part, if possible.
  readManifest(folder)
  const langs = values.lang === undefined ? LANGS : [values.lang]
  const ownStories = verifyOwnStories(names, cwd, langs)

  await prepareRendering()
  const translations = langs.map((lang) => {
    const { demos, named } = listFigures(names, ownStories, lang)
    const stories = [...demos, ...named]
    return { lang, named, stories, figures: [...listPlaygroundFigures(lang), ...stories] }
  })
  const files = new Map(await bundle(values.lang))
  for (const { lang, stories, figures } of translations)
    for (const [path, render] of [
      ...figures.map(({ still }) => toStillFile(still)),
      ...listPrebuiltFiles(stories, lang),
    ])
      files.set(path, render())
  const removed = replaceOwnFiles(folder, files)

  return [
    formatInstructions(folder, cwd, translations[0]?.figures ?? [], translations[0]?.named ?? []),
    ...[...ownStories.values()].flatMap(({ notes }) => notes),
    formatSummary(dir, files, removed),
  ].join('\n\n')
}

function parseOptions(args: readonly string[]) {
  const options = { lang: { type: 'string' }, help: { type: 'boolean', short: 'h' } } as const
  try {
    return parseArgs({ args: [...args], options, allowPositionals: true })
  } catch (error) {
    throw new UsageError(`${(error as Error).message.split(/\.\s/)[0]}: use ${USAGE}`, { cause: error })
  }
}

/** Runs the site's build in memory, and returns the files that a figure can load, with their licenses. */
async function bundle(onlyLang: Lang | undefined): Promise<Files> {
  // Anything else would bundle React's development build.
  process.env.NODE_ENV = 'production'
  const { output } = (await build({
    root: fileURLToPath(new URL('../..', import.meta.url)),
    logLevel: 'warn',
    define: onlyLang === undefined ? {} : { ONLY_LANG: JSON.stringify(onlyLang) },
    build: { write: false },
  })) as Rolldown.RolldownOutput
  const site = Object.fromEntries(output.map((file) => [file.fileName, file]))
  // The folder has no app for a figure to link to.
  const frame = String(getContent(defined(site['embed.html'], 'the build has a frame'))).replace(
    ' data-app',
    '',
  )
  const entries = Object.keys(site).filter((path) => frame.includes(path) || UNIMPORTED_FILES.test(path))
  const needed = new Set(
    listImportedFiles(site, entries, 'static and dynamic').filter(
      (path) => onlyLang === undefined || !path.includes('/lang/') || path.includes(`/lang/${onlyLang}-`),
    ),
  )
  return new Map([
    ...output
      .filter(({ fileName }) => needed.has(fileName))
      .map((file) => [file.fileName, getContent(file)] as const),
    ['embed.html', frame],
    [FRAME_COPY, frame],
    [LICENSES_PATH, collectLicenses()],
  ])
}

function getContent(file: Rolldown.OutputChunk | Rolldown.OutputAsset): string | Uint8Array {
  return file.type === 'chunk' ? file.code : file.source
}

function formatSummary(dir: string, files: Files, removed: readonly string[]): string {
  const bytes = [...files.values()].reduce((sum, content) => sum + Buffer.byteLength(content), 0)
  const summary = `Wrote ${files.size + 1} files (${(bytes / 1e6).toFixed(1)} MB) to ${dir}.`
  const listStories = (paths: Iterable<string>): readonly string[] =>
    [...paths].filter((path) => path.startsWith('stories/')).map((path) => basename(path, '.bin'))
  const kept = listStories(files.keys())
  const dropped = new Set(listStories(removed).filter((name) => !kept.includes(name)))
  return dropped.size === 0
    ? summary
    : `${summary} Removed the stories that you did not name this time: ${[...dropped].join(', ')}.`
}
