import { parseStoryMetric, ConditionSyntaxError } from '../conditions/parse-condition.ts'
import { memberCaptionValue, type CaptionValue } from '../caption-value.ts'
import type { StoryEvalContext } from '../conditions/moment.ts'
import { MEMBER_NAME, unquote, splitConditionWords } from '../conditions/syntax.ts'

/** Evaluates a caption's `{placeholder}` at a given moment of the run. */
export type CaptionPlaceholderEvaluator = (context: StoryEvalContext) => CaptionValue | null

const MAX_PLACEHOLDER_LENGTH = 200

/**
 * Parses a caption placeholder such as `{leader}`, `{who has city=oslo}` or `{oslo}`. `writes` lists the story's writes,
 * as in `city=oslo`. Throws `ConditionSyntaxError` if it is invalid.
 */
export function parseCaptionPlaceholder(
  text: string,
  writes: readonly string[],
): CaptionPlaceholderEvaluator {
  if (text.length > MAX_PLACEHOLDER_LENGTH)
    throw new ConditionSyntaxError('this is too long for a placeholder, such as {leader}')
  if (MEMBER_NAME.test(text)) return () => memberCaptionValue(unquote(text))
  if (/^c\d$/.test(text)) return () => ({ kind: 'client', client: text })
  const written = writes.filter((write) => write === text || valueOf(write) === text)
  const [write] = written
  if (write === undefined) return parseStoryMetric(splitConditionWords(text) ?? []).read
  if (new Set(written).size > 1)
    throw new ConditionSyntaxError(`{${text}} is the value of two keys: write {${write}}`)
  return ({ moment }) => {
    const entry = moment.entry(write)
    return entry === null ? { kind: 'code', text: valueOf(write) } : { kind: 'write', ...entry, text: write }
  }
}

function valueOf(write: string): string {
  return write.slice(write.indexOf('=') + 1)
}
