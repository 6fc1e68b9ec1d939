import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

import type { Lang } from '../base/lang.ts'
import type { Guide } from '../story/guide/guide.ts'
import type { RecordedSession } from '../story/recorded-session.ts'
import { buildGuide } from '../story/guide/build-guide.ts'
import { listGuidePages } from './list-guide-pages.ts'

const GUIDE_CACHE = new Map<Lang, Guide>()

/** Reads the built-in stories of one language from `guide/`. The result is cached. */
export function readGuide(lang: Lang): Guide {
  const known = GUIDE_CACHE.get(lang)
  if (known !== undefined) return known
  const folder = fileURLToPath(new URL(`../../guide/${lang}/`, import.meta.url))
  const pages = [...listGuidePages(folder)].map(
    ([name, path]) => [name, readFileSync(join(folder, path), 'utf8')] as const,
  )
  const sessions = Object.keys(readSessionFiles()).map((file) => file.slice(0, -'.json'.length))
  const guide = buildGuide(lang, new Map(pages), sessions)
  GUIDE_CACHE.set(lang, guide)
  return guide
}

/** Reads a session from a feature's `recordings` folder. Returns undefined if there is none of that name. */
export function readSession(name: string): RecordedSession | undefined {
  const json = readSessionFiles()[`${name}.json`]
  return json === undefined ? undefined : (JSON.parse(json) as RecordedSession)
}

/** Returns the text of each recorded session by its file name, in sorted order. */
function readSessionFiles(): Readonly<Record<string, string>> {
  const features = new URL('../features/', import.meta.url)
  const folders = readdirSync(features).map((feature) => new URL(`${feature}/recordings/`, features))
  return Object.fromEntries(
    folders.filter(existsSync).flatMap((folder) =>
      readdirSync(folder)
        .sort()
        .map((file) => [file, readFileSync(new URL(file, folder), 'utf8')]),
    ),
  )
}
