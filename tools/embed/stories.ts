import { greatest } from 'd3'
import { readFileSync } from 'node:fs'
import { basename, resolve } from 'node:path'

import { LANGUAGES, type Lang, DEFAULT_LANG } from '../../src/base/lang.ts'
import {
  createStoryFigure,
  type StoryFigure,
  listPlaygroundFigures,
} from '../../src/node/prerender/figures.ts'
import { listStoryFigures } from '../../src/node/prerender/site-files.ts'
import { readGuide, readSession } from '../../src/node/read-guide.ts'
import { phraseSimilarity } from '../../src/story/conditions/syntax.ts'
import { checkStory, formatAuthorNotes } from '../../src/sim/story/check-story.ts'
import { formatStoryError, NO_CAPTION_ERROR } from '../../src/story/page/page.ts'
import { listDemos } from '../../src/story/guide/list-demos.ts'
import { UsageError } from './usage-error.ts'

/** An author's own story that has passed verification. */
interface OwnStory {
  readonly name: string
  readonly text: string
  /** Its warnings, and any note about its seed. */
  readonly notes: readonly string[]
}

/**
 * Verifies the Markdown files among `names`, and returns them by path. Throws `UsageError` if one fails.
 * @param names Built-in IDs, and paths of Markdown files relative to `cwd`.
 * @param langs Every language that the site will have.
 */
export function verifyOwnStories(
  names: readonly string[],
  cwd: string,
  langs: readonly Lang[],
): ReadonlyMap<string, OwnStory> {
  return new Map(
    names.filter((name) => /[./\\]/.test(name)).map((file) => [file, verifyOwnStory(file, cwd, langs)]),
  )
}

/** Returns the figures in `lang` of the demos, and of the other named stories. Throws `UsageError` for a bad name. */
export function listFigures(
  names: readonly string[],
  ownStories: ReadonlyMap<string, OwnStory>,
  lang: Lang,
): Record<'demos' | 'named', readonly StoryFigure[]> {
  const builtIn = listStoryFigures(lang)
  const demos = listDemos(readGuide(DEFAULT_LANG).cards.values()).flatMap(
    ({ id }) => builtIn.get(`demo-${id}`) ?? [],
  )
  const taken = new Set([...listPlaygroundFigures(lang), ...demos].map(({ still }) => still.path))
  const named = [...new Set(names)].flatMap((name) => {
    const own = ownStories.get(name)
    const figure =
      own === undefined ? findBuiltIn(name, builtIn) : createStoryFigure(own.name, own.text, lang)
    if (demos.includes(figure)) return []
    if (taken.has(figure.still.path))
      throw new UsageError(`${name} has the same name as another figure, so rename it or leave one out.`)
    taken.add(figure.still.path)
    return figure
  })
  return { demos, named }
}

/** Looks for a scene, then a lesson, then an exercise, then a demo. */
function findBuiltIn(id: string, stories: ReadonlyMap<string, StoryFigure>): StoryFigure {
  const figure =
    stories.get(id) ??
    stories.get(`lesson-${id}`) ??
    stories.get(`exercise-${id}`) ??
    stories.get(`demo-${id}`)
  if (figure !== undefined) return figure
  const near = greatest(stories.keys(), (name) => phraseSimilarity([id], name)) ?? ''
  const hint = phraseSimilarity([id], near) >= 0.4 ? `did you mean "${near}"?` : 'the gallery lists them all.'
  throw new UsageError(`There is no built-in story "${id}": ${hint}`)
}

function verifyOwnStory(file: string, cwd: string, langs: readonly Lang[]): OwnStory {
  const [, name] = /^([a-z\d-]{1,80})\.md$/.exec(basename(file)) ?? []
  if (name === undefined)
    throw new UsageError(
      `${file} needs a name like my-story.md, with only lowercase letters, digits and hyphens.`,
    )
  let text: string
  try {
    text = readFileSync(resolve(cwd, file), 'utf8')
  } catch {
    throw new UsageError(`${file} cannot be read.`)
  }
  const result = checkStory(text, { seed: 1, readSession })
  const fault = result.fault ?? (result.captions.length === 0 ? NO_CAPTION_ERROR : null)
  if (fault !== null) throw new UsageError(`${file}, ${formatStoryError(fault)}`)
  if (!langs.includes(result.lang))
    throw new UsageError(
      `${file} is written in ${LANGUAGES[result.lang].name}, which --lang ${langs.join()} leaves out.`,
    )
  return { name, text, notes: formatAuthorNotes(result).map((note) => `${file}, ${note}`) }
}
