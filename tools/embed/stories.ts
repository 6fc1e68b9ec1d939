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
import { readGuide } from '../../src/node/read-guide.ts'
import { phraseSimilarity } from '../../src/story/conditions/syntax.ts'
import { listDemos } from '../../src/story/guide/list-demos.ts'
import { UsageError } from './usage-error.ts'

/**
 * Plays the stories that the command names, and returns their figures in `lang`, after the demos. Throws `UsageError` if one does not
 * exist or fails to play.
 * @param names Built-in IDs, and paths of Markdown files relative to `cwd`.
 * @param langs Every language that the site will have.
 */
export function playStories(
  names: readonly string[],
  cwd: string,
  lang: Lang,
  langs: readonly Lang[],
): readonly StoryFigure[] {
  const builtIn = listStoryFigures(lang)
  const demos = listDemos(readGuide(DEFAULT_LANG).cards.values()).flatMap(
    ({ id }) => builtIn.get(`demo-${id}`) ?? [],
  )
  const taken = new Set([...listPlaygroundFigures(lang), ...demos].map(({ still }) => still.path))
  const named = [...new Set(names)].flatMap((name) => {
    const figure = /[./\\]/.test(name) ? readOwnStory(name, cwd, lang, langs) : findBuiltIn(name, builtIn)
    if (demos.includes(figure)) return []
    if (taken.has(figure.still.path))
      throw new UsageError(`${name} has the same name as another figure, so rename it or leave one out.`)
    taken.add(figure.still.path)
    return figure
  })
  return [...demos, ...named]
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

function readOwnStory(file: string, cwd: string, lang: Lang, langs: readonly Lang[]): StoryFigure {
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
  const figure = createStoryFigure(name, text, lang)
  let written: Lang
  try {
    written = figure.play().lang
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error })
  }
  if (!langs.includes(written))
    throw new UsageError(`${file} is written in ${LANGUAGES[written].name}, which --lang ${lang} leaves out.`)
  return figure
}
