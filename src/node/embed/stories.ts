import { greatest } from 'd3'
import { basename, parse, relative, resolve, sep } from 'node:path'

import { defined } from '../../base/assert.ts'
import { DEFAULT_LANG, LANGS } from '../../base/lang.ts'
import { hashStory } from '../../embed/own-stills.ts'
import type { EmbedAttribute } from '../../embed/snippet.ts'
import { formatAuthorNotes } from '../../sim/story/check-story.ts'
import { phraseSimilarity } from '../../story/conditions/syntax.ts'
import { formatStoryError, NO_CAPTION_ERROR } from '../../story/page/page.ts'
import { migratePageName } from '../../migrations/page-names.ts'
import { parseStoryPage } from '../../story/page/parse-page.ts'
import { isDemo } from '../../story/story-ref.ts'
import { readTextFile } from '../cli/recording-source.ts'
import { checkFigureStory } from '../cli/story.ts'
import { createStoryFigure, listPrebuiltFiles, toStillFile, type SiteFile } from '../prerender/figures.ts'
import { listStoryFigures, prepareRendering } from '../prerender/site-files.ts'
import { readSession } from '../read-guide.ts'
import { UsageError } from './usage-error.ts'

/** A story that is named on the command line. It is played only to verify it or to render a file. */
export interface NamedStory {
  /** Its ID, or its path as the user wrote it. */
  readonly label: string
  /** The Markdown of an author's own story. It is empty for a built-in one, which changes only with the player. */
  readonly text: string
  /** Null for a built-in story. `file` is absolute, `hash` is its `hashStory`, and `stillPath` is relative to the folder. */
  readonly own: { readonly file: string; readonly hash: string; readonly stillPath: string } | null
  /** The attributes of its `<etcd-scope>`, on a page that is next to the story's file. */
  readonly attributes: readonly EmbedAttribute[]
  /** Returns its warnings, and any note about its seed. Throws `UsageError` if it fails. Call it before rendering. */
  readonly verify: () => readonly string[]
  /** A still follows its prebuilt copy, so that even after an interrupted run, a current still implies a current copy. */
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

/** Looks for a scene, then a lesson, then an exercise, then a demo. */
function findBuiltIn(id: string): readonly NamedStory[] {
  const known = listStoryFigures(DEFAULT_LANG)
  const [figure] = [id, `lesson-${id}`, `exercise-${id}`, `demo-${id}`].flatMap(
    (name) => known.get(migratePageName(name)) ?? [],
  )
  if (figure === undefined) {
    const near = greatest(known.keys(), (name) => phraseSimilarity([id], name)) ?? ''
    const hint =
      phraseSimilarity([id], near) >= 0.4 ? `did you mean "${near}"?` : 'the gallery lists them all.'
    throw new UsageError(`There is no built-in story "${id}": ${hint}`)
  }
  const { name, attributes } = figure
  if (isDemo(name)) return []
  const files = LANGS.flatMap((lang) => {
    const translated = defined(listStoryFigures(lang).get(name), 'every language has every story')
    return [...listPrebuiltFiles([translated], lang), toStillFile(translated.still)]
  })
  return [{ label: name, text: '', own: null, attributes, verify: () => [], files }]
}

function readOwnStory(path: string, folder: string): NamedStory {
  const read = readTextFile(path)
  if (!read.ok) throw new UsageError(read.error)
  const text = read.value
  const file = resolve(path)
  const stillPath = getOwnStillPath(relative(folder, file))
  const page = parseStoryPage(text)
  const lang = page.ok ? page.value.lang : DEFAULT_LANG
  return {
    label: path,
    text,
    own: { file, hash: hashStory(text), stillPath },
    attributes: [['src', basename(file)]],
    verify: () => {
      const check = checkFigureStory(text, { seed: 1, readSession })
      const fault = check.fault ?? (check.captions.length === 0 ? NO_CAPTION_ERROR : null)
      if (fault !== null) throw new UsageError(`${path}, ${formatStoryError(fault)}`)
      return formatAuthorNotes(check)
    },
    // The file's own name could make it a demo or a lesson.
    files: [[stillPath, () => createStoryFigure('story', text, lang).still.draw().svg]],
  }
}

/**
 * Returns the path of an own story's still, such as `stills/own/outage-5f1c09aa.svg`. It is ASCII, and depends only on the
 * story's path relative to the folder, so it survives edits and differs between two files of the same name.
 */
function getOwnStillPath(storyPath: string): string {
  const words = parse(storyPath)
    .name.toLowerCase()
    .slice(0, 80)
    .match(/[a-z\d]+/g) ?? ['story']
  return `stills/own/${words.join('-')}-${hashStory(storyPath.replaceAll(sep, '/'))}.svg`
}
