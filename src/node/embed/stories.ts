import { greatest } from 'd3'
import { basename, resolve } from 'node:path'

import { defined } from '../../base/assert.ts'
import { DEFAULT_LANG, LANGS, type Lang } from '../../base/lang.ts'
import { stillPath } from '../../embed/frame-url.ts'
import { hashStory } from '../../embed/own-stills.ts'
import type { EmbedAttribute } from '../../embed/snippet.ts'
import { migratePageName } from '../../migrations/page-names.ts'
import { MAX_PAGE_BYTES } from '../../model/story-limits.ts'
import { formatAuthorNotes } from '../../sim/story/check-story.ts'
import { phraseSimilarity } from '../../story/conditions/syntax.ts'
import { formatStoryError, NO_CAPTION_ERROR } from '../../story/page/page.ts'
import { parseStoryPage } from '../../story/page/parse-page.ts'
import { isDemo } from '../../story/story-ref.ts'
import { readTextFile } from '../read-text-file.ts'
import { checkFigureStory } from '../cli/story.ts'
import { createStoryFigure, listPrebuiltFiles, toStillFile, type SiteFile } from '../prerender/figures.ts'
import { listStoryFigures, prepareRendering } from '../prerender/site-files.ts'
import { readSession } from '../read-guide.ts'
import { getOwnStillPath, listNamesOfId } from './folder-stories.ts'
import { UsageError } from './usage-error.ts'

/** A story that is named on the command line, or a built-in one that the folder has. It is played only to verify it or to render a file. */
export interface NamedStory {
  /** Its ID, or its path as the user wrote it. */
  readonly label: string
  /** Null for a built-in story. `file` is absolute, `hash` is its `hashStory`, and `stillPath` is relative to the folder. */
  readonly own: { readonly file: string; readonly hash: string; readonly stillPath: string } | null
  /** The attributes of its `<etcd-scope>`, on a page that is next to the story's file. */
  readonly attributes: readonly EmbedAttribute[]
  /** Returns its warnings, and any note about its seed. Throws `UsageError` if it fails. Call it before rendering. */
  readonly verify: () => readonly string[]
  readonly files: readonly SiteFile[]
}

/**
 * Finds each story once, and leaves out the demos, which the player has. Throws `UsageError` for a bad name.
 * @param names Built-in IDs, and paths of files. A path has a dot or a slash.
 * @param folder The absolute path of the folder that the command writes.
 */
export async function findStories(names: readonly string[], folder: string): Promise<readonly NamedStory[]> {
  await prepareRendering()
  const stories = names.flatMap((name) =>
    /[./\\]/.test(name) ? readOwnStory(name, folder) : findBuiltIn(name),
  )
  return [...new Map(stories.map((story) => [story.own?.file ?? story.label, story])).values()]
}

/** Returns the built-in story with exactly this name in any release, or null. */
export async function findBuiltInByName(name: string): Promise<NamedStory | null> {
  await prepareRendering()
  return listStoryFigures(DEFAULT_LANG).has(migratePageName(name)) ? createBuiltIn(name) : null
}

function findBuiltIn(id: string): readonly NamedStory[] {
  const known = listStoryFigures(DEFAULT_LANG)
  const name = listNamesOfId(id).find((one) => known.has(migratePageName(one)))
  if (name === undefined) {
    const near = greatest(known.keys(), (one) => phraseSimilarity([id], one)) ?? ''
    const hint =
      phraseSimilarity([id], near) >= 0.4 ? `did you mean "${near}"?` : 'the gallery lists them all.'
    throw new UsageError(`There is no built-in story "${id}": ${hint}`)
  }
  return isDemo(name) && known.has(name) ? [] : [createBuiltIn(name)]
}

/** A deleted page gets its successor's files, and that still under its own name too, which an `<img>` or Hugo may look for. */
function createBuiltIn(name: string): NamedStory {
  const current = migratePageName(name)
  const getFigure = (lang: Lang) =>
    defined(listStoryFigures(lang).get(current), 'every language has every story')
  const files = LANGS.flatMap((lang) => {
    const figure = getFigure(lang)
    const own = isDemo(current) ? [] : [...listPrebuiltFiles([figure], lang), toStillFile(figure.still)]
    return name === current ? own : [...own, toStillFile({ ...figure.still, path: stillPath(lang, name) })]
  })
  const label = name === current ? name : `${name} (now ${current})`
  return {
    label,
    own: null,
    attributes: getFigure(DEFAULT_LANG).attributes,
    verify: () => [],
    files,
  }
}

function readOwnStory(path: string, folder: string): NamedStory {
  const read = readTextFile(path, MAX_PAGE_BYTES)
  if (!read.ok) throw new UsageError(read.error)
  const text = read.value
  const file = resolve(path)
  const still = getOwnStillPath(folder, file)
  const page = parseStoryPage(text)
  const lang = page.ok ? page.value.lang : DEFAULT_LANG
  return {
    label: path,
    own: { file, hash: hashStory(text), stillPath: still },
    attributes: [['src', basename(file)]],
    verify: () => {
      const check = checkFigureStory(text, { seed: 1, readSession })
      const fault = check.fault ?? (check.captions.length === 0 ? NO_CAPTION_ERROR : null)
      if (fault !== null) throw new UsageError(`${path}, ${formatStoryError(fault)}`)
      return formatAuthorNotes(check)
    },
    // The file's own name could make it a demo or a lesson.
    files: [[still, () => createStoryFigure('story', text, lang).still.draw().svg]],
  }
}
