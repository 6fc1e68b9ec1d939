import type { Emphasis } from '../../model/frames/emphasis.ts'
import { parseDurationToMicros, type SimMicros } from '../../model/position.ts'
import { resolveSettingKey } from '../../model/recording/setting-names.ts'
import { CLUSTER_SETTING_KEYS } from '../../model/recording/settings.ts'
import { WAIT_FOR_ENTRY, parseLabLine, type LabScriptLine } from '../script/lab-script.ts'
import { splitLabLine } from '../script/lab-commands.ts'
import { labWordToLiteral, tokenizeLabLine } from '../script/lab-words.ts'
import { parseSeedAssignment } from '../script/script-header.ts'
import {
  parseStoryCondition,
  ConditionSyntaxError,
  type StoryCondition,
} from '../conditions/parse-condition.ts'
import { type NamedMotion, parseMotion } from './motion.ts'
import { StoryError, type LabBlockLine } from './page.ts'
import { parseRecordedInputLine, type RecordedInputLine } from '../recorded-line.ts'
import { parseStorySideView, SHOW_DIRECTIVE_EXAMPLES, type StorySideViewSpec } from './side-view.ts'
import { parseSpotlight, parseMessageFilter } from './story-emphasis.ts'
import {
  parseAnnotatedPart,
  parseLayers,
  parseExerciseButton,
  type CaptionLayers,
  type ExerciseButton,
} from './story-layers.ts'

/** The parsed action of a line in a `lab` block: either lab script or a story-specific directive. */
export type StoryLineAction =
  | { readonly kind: 'lab'; readonly line: LabScriptLine }
  | { readonly kind: 'set'; readonly assignment: string }
  /** Fixes the page's seed, so that no other seeds are tried. */
  | { readonly kind: 'seed'; readonly seed: number }
  | ({ readonly kind: 'at' } & RecordedInputLine)
  /** Advances a recorded session to the end of its next command that starts with `prefix`, or with `&` to its start. */
  | { readonly kind: 'replay'; readonly prefix: string; readonly isBackground: boolean }
  | { readonly kind: 'wait' | 'check'; readonly condition: StoryCondition }
  /** `label` has the author's own words, which students see in place of the condition. */
  | { readonly kind: 'goal'; readonly condition: StoryCondition; readonly label?: string }
  | { readonly kind: 'show'; readonly shown: StorySideViewSpec }
  | { readonly kind: 'layers'; readonly layers: CaptionLayers['layers'] }
  | { readonly kind: 'explain'; readonly part: CaptionLayers['explains'] }
  | { readonly kind: 'spotlight' | 'messages'; readonly emphasis: Partial<Emphasis> }
  /** Advances to just before the next motion of a kind, or through it. */
  | { readonly kind: 'play'; readonly motion: NamedMotion; readonly isThrough: boolean }
  /** Offers the why-card of the latest such motion. */
  | { readonly kind: 'why'; readonly motion: NamedMotion }
  /** Speeds up the part of the step that precedes this line. */
  | { readonly kind: 'fast-forward' }
  | { readonly kind: 'button'; readonly button: ExerciseButton }
  /** Lets the user change a setting in an exercise. */
  | { readonly kind: 'free'; readonly setting: string }
  /** Schedules a line to run a given time after the user starts the exercise. */
  | { readonly kind: 'after'; readonly after: SimMicros; readonly line: LabScriptLine }

export interface ParsedStoryLine {
  readonly text: string
  readonly line: number
  readonly action: StoryLineAction
  /** Whether the line is marked `# decides`, meaning that some condition must fail if it is removed. */
  readonly decides: boolean
  /** Whether the line is marked `# fails`, meaning that its command is expected to fail. */
  readonly fails: boolean
}

/** The story verbs to suggest for a mistyped one. */
const SUGGESTED_VERBS = ['check', 'show', 'play', 'layers', 'spotlight', 'messages', 'explain', 'goal']

/** Matches the `wait until` forms that lab script handles itself. */
const LAB_WAIT_FORMS = /^wait until (leader|healthy|committed)$/
/** Matches the one-word subjects of a condition that are not a member's name. */
const ANY_MEMBER = /^(somebody|everybody|nobody)$/

/** Parses one line of a `lab` block, or returns null for a comment. Throws `StoryError` if it is invalid. */
export function parseStoryLine({
  text: typed,
  continuation = '',
  line,
}: LabBlockLine): ParsedStoryLine | null {
  const { command, comment } = splitLabLine(typed + continuation)
  const text = command.trim()
  if (text === '') return null
  try {
    return {
      text,
      line,
      action: actionOf(text, line),
      decides: /#\s*decides\b/.test(comment),
      fails: /#\s*fails\b/.test(comment),
    }
  } catch (error) {
    throw error instanceof ConditionSyntaxError ? new StoryError(line, error.message) : error
  }
}

function actionOf(text: string, line: number): StoryLineAction {
  const [verb = '', ...words] = text.split(/\s+/)
  const rest = words.join(' ')
  const spaced = `${verb} ${rest}`
  const isLabWait =
    LAB_WAIT_FORMS.test(spaced) || (WAIT_FOR_ENTRY.test(spaced) && !ANY_MEMBER.test(words[1] ?? ''))
  if (verb === 'wait' && words[0] === 'until' && !isLabWait)
    return { kind: 'wait', condition: parseStoryCondition(words.slice(1).join(' ')) }
  if (verb === 'goal') return parseGoal(rest, line)
  if (verb === 'check') return { kind: verb, condition: parseStoryCondition(rest) }
  if (verb === 'at') {
    const recorded = parseRecordedInputLine(text.slice(verb.length).trim(), line)
    if (recorded.ok) return { kind: 'at', ...recorded.value }
    throw new StoryError(line, recorded.error)
  }
  if (verb === 'replay')
    return { kind: verb, prefix: rest.replace(/ &$/, ''), isBackground: rest.endsWith(' &') }
  if (verb === 'set') return parseSet(text, words, line)
  if (verb === 'free') {
    const setting = resolveSettingKey(rest)
    if (CLUSTER_SETTING_KEYS.includes(setting)) return { kind: 'free', setting }
    throw new StoryError(line, `"${rest}" is not a setting that can be free. Example: free preVote`)
  }
  if (verb === 'show') {
    const shown = parseStorySideView(words)
    if (shown !== null) return { kind: 'show', shown }
    throw new StoryError(line, `"${rest}" cannot be shown: there are ${SHOW_DIRECTIVE_EXAMPLES.join(', ')}`)
  }
  if (verb === 'layers') return { kind: verb, layers: parseLayers(rest, line) }
  if (verb === 'explain') return { kind: verb, part: parseAnnotatedPart(rest, line) }
  if (verb === 'spotlight') return { kind: verb, emphasis: parseSpotlight(words, line) }
  if (verb === 'messages') return { kind: verb, emphasis: parseMessageFilter(words, line) }
  if (verb === 'why') return { kind: verb, motion: parseMotion(words, false, line) }
  if (verb === 'play') return parsePlay(words, line)
  if (text === 'fast-forward') return { kind: text }
  if (verb === 'button') {
    const button = parseExerciseButton(text.slice(verb.length).trim(), line)
    // A mistake in its line is reported now, and not when a reader presses it.
    if (button.verb === 'run') labLine(button.line, line)
    return { kind: verb, button }
  }
  if (verb === 'after') {
    const after = parseDurationToMicros(words[0] ?? '')
    const later = text.replace(/^after +\S+ */, '')
    if (!after.ok) throw new StoryError(line, 'usage: after 6m restart n2')
    return { kind: 'after', after: after.value, line: labLine(later, line) }
  }
  return { kind: 'lab', line: labLine(text, line, SUGGESTED_VERBS) }
}

const MAX_GOAL_LABEL_LENGTH = 120

/** Parses `n2 leads` or `Move the leader: n2 leads`. A text that is a condition as a whole has no label. */
function parseGoal(text: string, line: number): StoryLineAction {
  const parse = (condition: string): StoryCondition => {
    // A user's run has no script lines to measure from.
    if (/(^| )seconds since /.test(condition))
      throw new StoryError(line, 'a goal cannot ask for "seconds since": name what has to be true')
    return parseStoryCondition(condition)
  }
  try {
    return { kind: 'goal', condition: parse(text) }
  } catch (error) {
    const split = splitGoalLabel(text)
    if (split === null) throw error
    if (split.label === '' || split.label.length > MAX_GOAL_LABEL_LENGTH)
      throw new StoryError(line, `a goal's label has 1 to ${MAX_GOAL_LABEL_LENGTH} characters`)
    return { kind: 'goal', label: split.label, condition: parse(split.condition) }
  }
}

/** Splits a goal at its last colon that is not in a condition's quotes, or returns null if it has none. */
function splitGoalLabel(text: string): { readonly label: string; readonly condition: string } | null {
  let isQuoted = false
  for (let i = text.length - 1; i >= 0; i--) {
    if (text[i] === '"') isQuoted = !isQuoted
    else if (!isQuoted && (text[i] === '：' || text.startsWith(': ', i)))
      return { label: text.slice(0, i).trim(), condition: text.slice(i + 1).trim() }
  }
  return null
}

function parseSet(text: string, words: readonly string[], line: number): StoryLineAction {
  const parsed = parseLabLine(text, line)
  const [first = '', second = ''] = words
  const tokens = tokenizeLabLine(text)
  // An unquoted table of logs has its own syntax, in which `;` separates the rows.
  if (!tokens.ok && !/^logs=[^"'\p{Pi}]/u.test(first)) throw new StoryError(line, tokens.error)
  // In a story, a value with spaces needs no quotes, such as a table of logs or a list of names.
  if (!parsed.ok && (!/.=./.test(first) || second.includes('='))) throw new StoryError(line, parsed.error)
  const assignment =
    parsed.ok && parsed.value.action.kind === 'set' ? parsed.value.action.assignment : words.join(' ')
  const seed = parseSeedAssignment(assignment)
  if (seed?.ok === false) throw new StoryError(line, seed.error)
  return seed === null ? { kind: 'set', assignment } : { kind: 'seed', seed: seed.value }
}

/** Makes the settings below a `lab script` block's first action ordinary lines, which change the running cluster or fail. */
export function keepLateSettingsInPlace(lines: readonly ParsedStoryLine[]): readonly ParsedStoryLine[] {
  const first = lines.findIndex(({ action }) => ['lab', 'wait', 'at'].includes(action.kind))
  return lines.map((one, i) =>
    first >= 0 && i > first && (one.action.kind === 'set' || one.action.kind === 'seed')
      ? { ...one, action: { kind: 'lab', line: labLine(one.text, one.line) } }
      : one,
  )
}

function parsePlay([how, ...words]: readonly string[], line: number): StoryLineAction {
  if (how !== 'until' && how !== 'through')
    throw new StoryError(line, 'usage: play until vote, or play through vote')
  const isThrough = how === 'through'
  return { kind: 'play', motion: parseMotion(words, isThrough, line), isThrough }
}

function labLine(text: string, line: number, otherVerbs?: readonly string[]): LabScriptLine {
  const parsed = parseLabLine(text, line, otherVerbs)
  if (!parsed.ok) throw new StoryError(line, parsed.error)
  return parsed.value
}

/** Returns the write made by an `etcdctl put` line as the log shows it, such as `city=oslo`. Null for other lines. */
export function extractPutKeyValue({ action }: ParsedStoryLine): string | null {
  if (action.kind !== 'lab' || action.line.action.kind !== 'etcdctl') return null
  const words = action.line.action.argv.map(labWordToLiteral)
  const [key, value] = words.slice(words.indexOf('put') + 1).filter((word) => word?.startsWith('--') !== true)
  return words.includes('put') && key != null && value != null ? `${key}=${value}` : null
}
