import type { Page } from '@playwright/test'

import { EXAMPLE_WORDS } from '../src/model/input/example-words.ts'

const TRAFFIC_COMMANDS = Object.entries(EXAMPLE_WORDS).flatMap(([key, values]) =>
  'traffic' in values ? values.traffic.map((value) => `put ${key} ${value}`) : [],
)

/**
 * Finds untranslated English on a Chinese page: three Latin words in a row, in visible text or an accessible label.
 * Program output, user input and stored data are exempt if they are in `code`, `pre`, `kbd`, an input or `lang="en"`,
 * are quoted with “”, or occur in `typed` (the lines that produced the run) or in the background traffic's commands.
 */
export function findUntranslatedText(page: Page, typed: readonly string[]): Promise<readonly string[]> {
  return page.evaluate(inspectLanguage, [...typed, ...TRAFFIC_COMMANDS])
}

/** Runs in the browser, so it must be self-contained. */
function inspectLanguage(typed: readonly string[]): readonly string[] {
  if (!document.documentElement.lang.startsWith('zh')) return []
  const QUOTED = 'code, pre, kbd, samp, input, textarea, script, style, noscript, [lang^=en]'
  const ENGLISH = /[A-Za-z]{2,}(?:['’]?[,;:]? [A-Za-z]{2,}){2,}/
  const problems = new Set<string>()
  for (const element of document.body.querySelectorAll('*')) {
    if (element.closest(QUOTED) !== null) continue
    // Join the text nodes, because a quotation may span several of them.
    const ownText = [...element.childNodes].map((node) => (node instanceof Text ? node.data : '·')).join('')
    check(ownText, `text in ${element.tagName.toLowerCase()}`)
  }
  for (const name of ['aria-label', 'aria-description', 'aria-valuetext', 'title', 'placeholder', 'alt'])
    for (const element of document.querySelectorAll(`[${name}]`)) {
      // The placeholder of a command field is an example command.
      const isForCode = name === 'placeholder' && element.matches('[spellcheck=false][autocapitalize=off]')
      if (!isForCode && element.closest('[lang^=en]') === null) check(element.getAttribute(name) ?? '', name)
    }
  return [...problems]

  function check(text: string, where: string): void {
    const unquoted = text.replace(/“[^”]*”/g, '“”')
    const english = ENGLISH.exec(unquoted)?.[0]
    if (english === undefined || typed.some((line) => line.includes(english))) return
    problems.add(`English in ${where}: ${unquoted.trim().slice(0, 120)}`)
  }
}
