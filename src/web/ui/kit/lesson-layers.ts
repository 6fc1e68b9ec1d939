import {
  STAGE_LAYERS,
  type CalloutTarget,
  type StageDetailLevel,
  type StageLayer,
  type MemberArrangement,
} from '../../../model/protocol/view/layers.ts'
import type { ClientFormFields } from '../../session/store/app-state.ts'
import type { StoryStep } from '../../../model/story/story.ts'

/**
 * The layers that a lesson draws from a one-based step onward. `introduces` is the new layer explained at that step.
 */
interface LayerRow {
  readonly fromStep: number
  readonly layers: readonly StageLayer[]
  readonly introduces?: StageLayer
  /** For an exercise, the requests that it offers. Clicking a member to crash or restart it is always possible. */
  readonly requests?: readonly ExerciseRequest[]
}

type ExerciseRequest = Pick<ClientFormFields, 'verb' | 'key' | 'value'>

const WRITE: ExerciseRequest = { verb: 'put', key: 'color', value: 'red' }
const READ: ExerciseRequest = { verb: 'get', key: 'color', value: '' }

const LISTS: readonly StageLayer[] = ['list', 'value', 'client', 'name']
const WITH_LEADER: readonly StageLayer[] = [...LISTS, 'crown']
const LOGS: readonly StageLayer[] = [...WITH_LEADER, 'log', 'disk']
const COMMITS: readonly StageLayer[] = [...LOGS, 'commit']
const VOTES: readonly StageLayer[] = ['name', 'timer', 'votes', 'crown']

/**
 * The layers drawn at each step of the stories that use the simplified layout, with no tabs, tools or timeline. Client
 * cards, cut links and crashed members label themselves. Each lesson is followed by its exercise.
 */
export const STAGE_LAYERS_BY_LESSON: Readonly<Record<string, readonly LayerRow[]>> = {
  'lesson-why-a-majority': [
    { fromStep: 1, layers: ['list', 'value', 'name'], introduces: 'list' },
    { fromStep: 2, layers: LISTS },
    { fromStep: 5, layers: [...LISTS, 'brace'], introduces: 'brace' },
    // A brace would give away the answer to the quiz question.
    { fromStep: 6, layers: LISTS },
    { fromStep: 7, layers: [...LISTS, 'brace'] },
  ],
  'exercise-as-many-as-you-can': [{ fromStep: 1, layers: LISTS, requests: [WRITE] }],
  'lesson-the-life-of-a-write': [
    { fromStep: 1, layers: WITH_LEADER, introduces: 'crown' },
    { fromStep: 2, layers: [...WITH_LEADER, 'log'], introduces: 'log' },
    // Step 3 shows the first message, which its caption explains.
    { fromStep: 4, layers: [...WITH_LEADER, 'log', 'memory'], introduces: 'memory' },
    { fromStep: 5, layers: LOGS, introduces: 'disk' },
    { fromStep: 7, layers: COMMITS, introduces: 'commit' },
  ],
  'exercise-three-disks': [{ fromStep: 1, layers: COMMITS, requests: [WRITE] }],
  'lesson-the-leader-dies': [
    { fromStep: 1, layers: COMMITS },
    { fromStep: 5, layers: [...COMMITS, 'time'], introduces: 'time' },
  ],
  'exercise-three-leaders': [{ fromStep: 1, layers: COMMITS, requests: [READ] }],
  'lesson-who-may-lead': [
    { fromStep: 1, layers: ['name', 'timer'], introduces: 'timer' },
    { fromStep: 2, layers: ['name', 'timer', 'ballot'], introduces: 'ballot' },
    { fromStep: 3, layers: VOTES, introduces: 'votes' },
    { fromStep: 4, layers: [...VOTES, 'term'], introduces: 'term' },
    { fromStep: 9, layers: [...COMMITS, 'votes', 'term'] },
  ],
  'exercise-refused': [{ fromStep: 1, layers: [...COMMITS, ...VOTES, 'term'], requests: [WRITE] }],
  // Lectures start with these scenes, and the audience has not done the lessons.
  'one-server': [{ fromStep: 1, layers: LISTS, introduces: 'list' }],
  'two-copies': [
    { fromStep: 1, layers: LISTS },
    { fromStep: 4, layers: [...LISTS, 'brace'], introduces: 'brace' },
  ],
  'two-majorities': [
    { fromStep: 1, layers: WITH_LEADER, introduces: 'crown' },
    { fromStep: 2, layers: ['list', 'value', 'name', 'crown'] },
    { fromStep: 3, layers: ['list', 'value', 'name', 'crown', 'votes'], introduces: 'votes' },
  ],
  'first-election': [
    { fromStep: 1, layers: ['name', 'timer'], introduces: 'timer' },
    { fromStep: 2, layers: [...VOTES, 'term'], introduces: 'term' },
    { fromStep: 5, layers: [...VOTES, 'term', 'heartbeat'], introduces: 'heartbeat' },
  ],
  'split-vote': [{ fromStep: 1, layers: [...VOTES, 'term'] }],
}

function rowAt(page: string, step: number): LayerRow | undefined {
  return Object.hasOwn(STAGE_LAYERS_BY_LESSON, page)
    ? STAGE_LAYERS_BY_LESSON[page]?.findLast(({ fromStep }) => fromStep <= step + 1)
    : undefined
}

/** Returns the client requests that a simplified exercise offers as buttons. */
export function getExerciseRequestButtons(page: string): readonly ExerciseRequest[] {
  return rowAt(page, 0)?.requests ?? []
}

/** Returns the simplified detail level of a page at a zero-based step, or null if the page has none. */
export function getLessonDetailLevel(page: string, step: number): StageDetailLevel | null {
  const row = rowAt(page, step)
  if (row === undefined) return null
  const layers = STAGE_LAYERS.filter((layer) => row.layers.includes(layer))
  const arrangement: MemberArrangement =
    layers.includes('crown') || layers.includes('timer') ? 'apart' : 'abreast'
  return {
    layers,
    // Heartbeats move, so they carry their own label.
    named: row.introduces === 'heartbeat' ? row.introduces : null,
    arrangement,
    ...(row.introduces !== undefined && row.fromStep === step + 1 && { explains: row.introduces }),
  }
}

/**
 * Patterns that match a step's highlights, checks or placeholders to the layer they concern, in priority order. The
 * leader icon is explained by the member label.
 */
const RELEVANCE_PATTERNS: readonly (readonly [StageLayer, RegExp])[] = [
  ['timer', /^timer$/],
  ['votes', /^votes$|^MsgVoteResp is/],
  ['log', /^(entry|log-end)$|in the log/],
  ['commit', /\bcommitted\b/],
  ['disk', /\bon disk\b/],
  ['term', /^term\b/],
]

/**
 * Picks the stage element to explain at a step of a full-detail story: the first one not yet seen among the visible
 * `details` and the relevant layers. Quiz steps skip details, and an arriving snapshot is always explained.
 */
export function chooseCallout(
  { highlights, checks, values, answers }: StoryStep,
  details: readonly CalloutTarget[],
  alreadySeen: readonly string[],
): CalloutTarget | undefined {
  if (checks.some((one) => /^(?!not |nobody ).* gets? a snapshot/.test(one))) return 'snapshot'
  const words = [...highlights.map(({ kind }) => kind), ...checks, ...Object.keys(values)]
  const relevant = RELEVANCE_PATTERNS.flatMap(([layer, pattern]) =>
    words.some((one) => pattern.test(one)) ? [layer] : [],
  )
  const seen = answers.length > 0 ? [] : details
  // Explain the log before its parts.
  const first: readonly CalloutTarget[] = seen.some((one) => one !== 'check') ? ['log'] : []
  return [...first, ...seen.filter((one) => one === 'snapshot'), ...relevant, ...seen].find(
    (layer) => !alreadySeen.includes(layer),
  )
}
