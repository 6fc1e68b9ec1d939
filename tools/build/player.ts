/** Builds the player: the files that `etcdscope embed` copies into every site. */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Rolldown } from 'vite'

import { defined } from '../../src/base/assert.ts'
import { LANGS, type Lang } from '../../src/base/lang.ts'
import { FRAME_COPY } from '../../src/embed/frame-url.ts'
import type { Player } from '../../src/node/embed/embed-command.ts'
import type { Files } from '../../src/node/embed/owned-folder.ts'
import {
  listPlaygroundFigures,
  listPrebuiltFiles,
  toStillFile,
  type SiteFile,
} from '../../src/node/prerender/figures.ts'
import { listStoryFigures, prepareRendering } from '../../src/node/prerender/site-files.ts'
import { readCheckoutFile } from '../../src/node/read-text-file.ts'
import { isDemo } from '../../src/story/story-ref.ts'
import { listImportedFiles } from './bundle-files.ts'
import { collectLicenses, LICENSES_PATH } from './licenses.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

/** The files that a figure needs although its frame does not import them: the element's, the workers' and the fonts. */
const UNIMPORTED_FILES = /^etcd-scope\.|^assets\/worker(?!\/app-)|\.woff2$/
/** The files in `public/` that a figure needs. */
const PUBLIC_FILES = ['workers.html']

export async function buildPlayer(): Promise<Player> {
  await prepareRendering()
  const figures = LANGS.flatMap(listFigureFiles).map(([path, render]) => [path, render()] as const)
  const files = [...(await bundle()), ...figures].toSorted(([a], [b]) => (a < b ? -1 : 1))
  return { files: new Map(files), root: ROOT }
}

/** Returns the stills of the playgrounds and demos, and the prebuilt demos. */
function listFigureFiles(lang: Lang): readonly SiteFile[] {
  const demos = [...listStoryFigures(lang).values()].filter(({ name }) => isDemo(name))
  const stills = [...listPlaygroundFigures(lang), ...demos].map(({ still }) => toStillFile(still))
  return [...stills, ...listPrebuiltFiles(demos, lang)]
}

/** Runs the site's build in memory, and returns the files that a figure can load, with their licenses. */
async function bundle(): Promise<Files> {
  // Anything else would bundle React's development build.
  process.env.NODE_ENV = 'production'
  // A static import would move to the top of the command line's bundle, and slow down every command.
  const { build } = await import('vite')
  const { output } = (await build({
    root: ROOT,
    logLevel: 'warn',
    // The default loader writes a temporary file into the checkout, which may be read-only.
    configLoader: 'native',
    // The hashes in the files' names would otherwise depend on where the command runs.
    build: { write: false, rolldownOptions: { cwd: ROOT } },
  })) as Rolldown.RolldownOutput
  const site = Object.fromEntries(output.map((file) => [file.fileName, file]))
  const read = (path: string): string | Uint8Array => {
    const file = defined(site[path], `the build has ${path}`)
    return file.type === 'chunk' ? file.code : file.source
  }
  // The folder has no app for a figure to link to.
  const frame = String(read('embed.html')).replace(' data-app', '').replaceAll('\r', '')
  const entries = Object.keys(site).filter((path) => frame.includes(path) || UNIMPORTED_FILES.test(path))
  return new Map([
    ...listImportedFiles(site, entries, 'static and dynamic')
      .filter((path) => path in site)
      .map((path) => [path, read(path)] as const),
    ...PUBLIC_FILES.map((path) => [path, readCheckoutFile(join(ROOT, 'public', path))] as const),
    ['embed.html', frame],
    [FRAME_COPY, frame],
    [LICENSES_PATH, collectLicenses()],
  ])
}
