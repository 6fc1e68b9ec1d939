import type { PlaythroughItem, StoryOutline } from '../../story/page/outline.ts'
import { StoryError, type StoryProse } from '../../story/page/page.ts'
import type { LabScriptRunner } from '../script/lab-runner.ts'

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

/** Throws `StoryError` for a command that failed without reaching a member, unless the story checks for that. */
export function verifyCommandsArrived(items: readonly PlaythroughItem[], runner: LabScriptRunner): void {
  const checked = items.flatMap((item) =>
    item.kind === 'line' && (item.action.kind === 'check' || item.action.kind === 'wait')
      ? Array.from(item.text.matchAll(/"([^"]+)" (?:fails|got no)/g), ([, command = '']) => command)
      : [],
  )
  const lost = runner.unsent().find(({ text }) => !checked.some((command) => text.includes(command)))
  if (lost === undefined) return
  const [member] = runner.sim.members
  const advice = lost.text.includes('--endpoints')
    ? `: --endpoints takes a client URL, such as ${member?.identity.clientURLs[0] ?? ''} for ${member?.name ?? ''}`
    : ''
  throw new StoryError(lost.lineNumber, `this command fails without reaching any member${advice}`)
}
