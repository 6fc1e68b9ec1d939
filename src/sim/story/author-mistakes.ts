import type { StoryOutline } from '../../story/page/outline.ts'
import { StoryError, type StoryProse } from '../../story/page/page.ts'

/** Placeholders that print their own noun, such as `term 4`, and that noun in English and Chinese. */
const SELF_NAMING = { placeholder: /^term\b/, word: /(\bterm|\u4efb\u671f)\s*$/i }

/** Throws `StoryError` for text that plays, but not as its author meant it to. */
export function verifyProse({ captions, steps, hints, solved, summary }: StoryOutline): void {
  for (const { line, headline, note, more } of captions)
    for (const prose of [headline, note ?? [], ...more]) verifyPlaceholders(prose, line)
  for (const { caption, answers, followUps } of steps) {
    for (const { prose, line } of [...answers, ...followUps]) verifyPlaceholders(prose, line)
    const { line = 1, more = [] } = captions[caption] ?? {}
    const [skipped] = more
    if (answers.length > 0 && skipped !== undefined)
      throw new StoryError(
        line,
        `a step with a question shows only its caption and its prompt: move "${skipped[0]?.text.slice(0, 30).trim() ?? ''}…" into one of them, or into another step`,
      )
  }
  for (const prose of [...hints, ...solved, ...summary]) verifyPlaceholders(prose, captions.at(-1)?.line ?? 1)
}

function verifyPlaceholders(prose: StoryProse, line: number): void {
  for (const [i, { kind, text }] of prose.entries()) {
    if (kind !== 'placeholder' || !SELF_NAMING.placeholder.test(text)) continue
    const [, word] = SELF_NAMING.word.exec(prose[i - 1]?.text ?? '') ?? []
    if (word !== undefined)
      throw new StoryError(line, `{${text}} already prints "${word}": remove the word before it`)
  }
}
