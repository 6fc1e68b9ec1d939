import { parseMicros } from '../position-text.ts'
import type { SimMicros } from '../position.ts'
import { SETTING_KEYS } from '../recording/settings.ts'
import { parseLabLine, type LabLine } from '../script/lab-script.ts'
import { plainText } from '../script/lab-words.ts'
import { parseCondition, UnknownWords, type Condition } from './condition.ts'
import { BrokenStory, type ScriptLine } from './page.ts'
import { parseRecordedLine, type RecordedLine } from './recorded-line.ts'
import { parseLights, parseShown, SHOWN_WORDS, type Lights, type ShownBeside } from './shown.ts'

/** What a line of a `lab` block asks for: lab script, and what stories have beside it. */
export type StoryAction =
  | { readonly does: 'lab'; readonly line: LabLine }
  | { readonly does: 'set'; readonly assignment: string }
  /** The page's own random numbers: no others are tried. */
  | { readonly does: 'seed'; readonly seed: number }
  | ({ readonly does: 'at' } & RecordedLine)
  | { readonly does: 'wait' | 'check' | 'goal'; readonly condition: Condition }
  | { readonly does: 'show'; readonly shown: ShownBeside }
  | { readonly does: 'light'; readonly lights: Lights }
  /** A setting that the reader of an exercise may change. */
  | { readonly does: 'free'; readonly setting: string }
  /** Somebody else does that, so long after the reader has begun. */
  | { readonly does: 'later'; readonly after: SimMicros; readonly line: LabLine }

export interface ParsedLine {
  readonly text: string
  readonly line: number
  readonly action: StoryAction
  /** The story needs it: without it a condition must fail. */
  readonly decides: boolean
}

/** Short forms of lab script. */
const SHORT = /^wait until (leader|healthy|committed)$/

/** null for a comment. Throws `BrokenStory` where the words are unknown. */
export function parseStoryLine({ text: typed, line }: ScriptLine): ParsedLine | null {
  const text = withoutComment(typed)
  if (text === '') return null
  try {
    return { text, line, action: actionOf(text, line), decides: /#\s*decides\b/.test(typed) }
  } catch (error) {
    throw error instanceof UnknownWords ? new BrokenStory(line, error.message) : error
  }
}

function actionOf(text: string, line: number): StoryAction {
  const [verb = '', ...words] = text.split(/\s+/)
  const rest = words.join(' ')
  if (verb === 'wait' && words[0] === 'until' && !SHORT.test(text))
    return { does: 'wait', condition: parseCondition(words.slice(1).join(' ')) }
  // A reader's run has no lines to count from.
  if (verb === 'goal' && /(^| )seconds since /.test(rest))
    throw new BrokenStory(line, 'a goal cannot ask for "seconds since": name what has to be true')
  if (verb === 'check' || verb === 'goal') return { does: verb, condition: parseCondition(rest) }
  if (verb === 'set' && rest.startsWith('seed=')) {
    const seed = /^seed=\d+$/.test(rest) ? Number(rest.slice('seed='.length)) : NaN
    if (Number.isSafeInteger(seed)) return { does: 'seed', seed }
    throw new BrokenStory(line, 'a seed is a whole number, like this: set seed=12')
  }
  if (verb === 'at') {
    const recorded = parseRecordedLine(text.slice(verb.length).trim())
    if (recorded.ok) return { does: 'at', ...recorded.value }
    throw new BrokenStory(line, recorded.error)
  }
  if (verb === 'set') return { does: 'set', assignment: rest }
  if (verb === 'free') {
    if (SETTING_KEYS.some((key) => key === rest)) return { does: 'free', setting: rest }
    throw new BrokenStory(
      line,
      `"${rest}" is no setting that could be free: write it like this: free preVote`,
    )
  }
  if (verb === 'show') {
    const shown = parseShown(words)
    if (shown !== null) return { does: 'show', shown }
    throw new BrokenStory(line, `"${rest}" cannot be shown: there are ${SHOWN_WORDS.join(', ')}`)
  }
  if (verb === 'light') {
    const lights = parseLights(words)
    if (lights !== null) return { does: 'light', lights }
    throw new BrokenStory(line, `"${rest}" cannot be lit: write timers, quorum or log, and members behind it`)
  }
  if (verb === 'after') {
    const after = parseMicros(words[0] ?? '')
    const later = words.slice(1).join(' ')
    if (!after.ok) throw new BrokenStory(line, 'write it: after 6m restart n2')
    return { does: 'later', after: after.value, line: labLine(later, line) }
  }
  return { does: 'lab', line: labLine(text, line) }
}

function labLine(text: string, line: number): LabLine {
  const parsed = parseLabLine(text, line)
  if (!parsed.ok) throw new BrokenStory(line, parsed.error)
  return parsed.value
}

/** A `#` begins a comment at the start of a word, unless it is quoted. */
function withoutComment(text: string): string {
  let quote = ''
  for (let i = 0; i < text.length; i++) {
    const letter = text.charAt(i)
    if (quote !== '') {
      if (letter === quote) quote = ''
    } else if (letter === '"' || letter === "'") quote = letter
    else if (letter === '#' && (i === 0 || /\s/.test(text.charAt(i - 1)))) return text.slice(0, i).trim()
  }
  return text.trim()
}

/** The write of an `etcdctl put`, as a log shows it: `color=red`. null for any other line. */
export function writeOf({ action }: ParsedLine): string | null {
  if (action.does !== 'lab' || action.line.action.kind !== 'etcdctl') return null
  const words = action.line.action.argv.map(plainText)
  const [key, value] = words.slice(words.indexOf('put') + 1).filter((word) => word?.startsWith('--') !== true)
  return words.includes('put') && key != null && value != null ? `${key}=${value}` : null
}
