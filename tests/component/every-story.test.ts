/**
 * Steps through every story, and checks that the picture shows what each caption names. The stories take turns with the
 * languages and screens. `e2e/every-story.spec.ts` checks the layout of one story of each kind.
 */
import { expect, test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { parseStory } from '../../src/sim/story/play-story.ts'
import { pageNameToStoryRef } from '../../src/story/story-ref.ts'
import { findMissingSubjects, findUnshownStatements, listWrittenKeys } from '../support/caption-subjects.ts'
import { DESKTOP, openPage, PHONE, type Page } from '../support/page/open-page.ts'
import { readStoryState } from '../support/page/user-actions.ts'
import { rotateColumns } from '../support/scale.ts'

const STORIES = [...readGuide('en').cards.values()]
  .filter(({ links }) => links === null)
  .map(({ name }) => name)
const DISPLAYS = [DESKTOP, PHONE].flatMap((device) => LANGS.map((lang) => ({ device, lang })))

// One page opens all the stories of its display, because loading it costs as much as a story.
test.each(DISPLAYS)(
  'every step of every story shows its subject ($lang, $device.width px)',
  async (display) => {
    const { device, lang } = display
    const page = await openPage('#page=learn', { ...device, reducedMotion: true })
    for (const name of STORIES.filter((_, row) => rotateColumns(row, DISPLAYS).includes(display))) {
      const { kind, id } = pageNameToStoryRef(name)
      const { title, text } = readGuide(lang).cards.get(name)!
      await page.goto(`#${kind}=${id}&lang=${lang}`)
      if (kind === 'demo') expect(page.api.drawn().demo?.id).toBe(id)
      else expect(page.document.querySelector('header'), name).toHaveTextContent(title)
      if (kind === 'exercise') expect(readStoryState(page), name).toBe('attempting')
      else await stepThrough(page, name, text)
    }
  },
)

/** `source` is the story's Markdown. */
async function stepThrough(page: Page, name: string, source: string): Promise<void> {
  for (let previous = ''; ; await page.user.keyboard('{ArrowRight}')) {
    const message = `${name}, step ${page.api.state().step}`
    expect(readStoryState(page), message).toBe('here')
    const story = page.document.querySelector('[data-story]')!
    expect(story.textContent, message).not.toBe(previous)
    previous = story.textContent
    expect.soft(story, `${message} has an unfilled placeholder`).not.toHaveTextContent(/[{}]/)
    expect.soft(findUndrawnSubjects(page, story, source), message).toEqual([])
    if (story.querySelector('ol [aria-current]')?.closest('li')?.nextElementSibling == null) break
  }
  const parsed = parseStory(source)
  expect(page.api.state().step, name).toBe(parsed.ok && parsed.value.outline.steps.length)
}

/** Returns what the caption or subcaption names and the picture lacks. A question may be about the future, so it is exempt. */
function findUndrawnSubjects(page: Page, story: Element, source: string): readonly string[] {
  const caption = story.querySelector('[data-narration]')!
  const note =
    story.querySelector('[role=group] > button') === null ? story.querySelector('[data-caption] + *') : null
  const text = `${caption.textContent}\n${note?.textContent ?? ''}`
  const { marks } = page.api.drawn()
  return [
    ...findMissingSubjects(text, listWrittenKeys(source), marks),
    ...findUnshownStatements(text, source, marks),
  ]
}
