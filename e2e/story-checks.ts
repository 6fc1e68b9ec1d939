import type { Page } from '@playwright/test'

import { findUndrawnMentions } from '../tests/support/caption-subjects.ts'

/**
 * Returns what the current step's caption or subcaption names and the picture lacks. A question's prompt may be about
 * the future, so it is exempt. `source` is the story's Markdown.
 */
export async function findUndrawnSubjects(page: Page, source: string): Promise<readonly string[]> {
  const { text, marks } = await page.evaluate(() => {
    const etcdscope = window.etcdscope!
    const caption = document.querySelector<HTMLElement>('[data-story] [data-caption]')
    const note =
      document.querySelector('[data-story] [role=group] > button') === null
        ? caption?.nextElementSibling
        : null
    const shown = [caption, note].map((element) => (element instanceof HTMLElement ? element.innerText : ''))
    // A part of a very low stage may be scrolled out of sight.
    const areas = [...document.querySelectorAll('main, aside')].map((area) => area.getBoundingClientRect())
    const marks = etcdscope
      .drawn()
      .marks.filter(({ box: [x, y, width, height] }) =>
        areas.some(
          ({ left, right, top, bottom }) => x < right && x + width > left && y < bottom && y + height > top,
        ),
      )
    return { text: shown.join('\n'), marks }
  })
  return findUndrawnMentions(text, source, marks).map((subject) => `not drawn: ${subject}`)
}

/** Finds a story's text that is out of sight or shortened, covered controls, and empty panels. */
export function findStoryLayoutProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(inspectStory)
}

/** Runs in the browser, so it must be self-contained. */
function inspectStory(): readonly string[] {
  const problems: string[] = []
  const describe = (element: Element): string =>
    `"${(element.getAttribute('aria-label') ?? element.textContent).trim().slice(0, 40)}"`
  const listVisible = (selector: string): readonly Element[] =>
    [...document.querySelectorAll(selector)].filter(
      (element) =>
        element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
        element.closest('[inert]') === null &&
        element.getBoundingClientRect().width > 1,
    )
  const isScrolledOut = (element: Element): boolean => {
    const { top, bottom } = element.getBoundingClientRect()
    for (let frame = element.parentElement; frame !== null; frame = frame.parentElement) {
      const box = frame.getBoundingClientRect()
      if (getComputedStyle(frame).overflowY !== 'visible' && (top < box.top - 2 || bottom > box.bottom + 2))
        return true
    }
    return bottom > innerHeight + 1
  }

  for (const part of listVisible('[data-story] p, [data-story] [role=group] > button')) {
    if (isScrolledOut(part)) problems.push(`needs scrolling: ${describe(part)}`)
    if (/[{}]/.test(part.textContent)) problems.push(`unfilled placeholder: ${describe(part)}`)
  }
  for (const command of listVisible('text[data-mark*=":command:"]'))
    if (command.textContent.endsWith('…')) problems.push(`cut-off command: ${describe(command)}`)
  for (const control of listVisible('header button, header a, [data-story] button, [data-drawn] button')) {
    const [box] = control.getClientRects()
    if (box === undefined || isScrolledOut(control) || control.matches(':disabled')) continue
    // The enlarged targets of glossary terms overlap, and a tap goes to the nearest word.
    if (control.matches('[data-term]') || getComputedStyle(control).pointerEvents === 'none') continue
    const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)
    if (top !== null && !control.contains(top))
      problems.push(`${describe(control)} is covered by ${describe(top)}`)
  }
  for (const panel of listVisible('main, [role=tabpanel], [data-drawn=figure]')) {
    const headings = [...panel.querySelectorAll('h2, h3, thead')]
      .map(({ textContent }) => textContent)
      .join('')
    const hasPicture = panel.querySelector('svg [data-mark]') !== null
    if (!hasPicture && panel.textContent.trim().length <= headings.length) problems.push('empty panel')
  }
  for (const run of listVisible('[data-pair] > section'))
    if (run.querySelector('svg [data-mark]') === null) problems.push(`empty stage: ${describe(run)}`)
  return problems
}
