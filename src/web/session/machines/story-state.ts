import type { Pos } from '../../../model/position.ts'
import type { Facts } from '../../../model/story/fact.ts'
import { QUESTION_IDS, type QuestionId } from '../../../model/story/questions/names.ts'
import type { StorySource } from '../../../model/story/source.ts'
import type {
  PlayedBranch,
  PlayedRun,
  PlayedSaid,
  PlayedStop,
  PlayedStory,
} from '../../../model/story/story.ts'

/** Where in a story a reader is. */
export interface StoryAt {
  /** Place in `story.stops`. */
  readonly step: number
  /** What was chosen there: an answer, or behind the answers what people ask next. null: nothing yet. */
  readonly answer: number | null
  /** Place in what that one says. */
  readonly part: number
}

/** What the engine has found in the run as the reader has made it. */
export interface Judged {
  /** The moment that proves the solution; null while there is none. */
  readonly solved: Pos | null
  /** Which of `task.goals` are reached. */
  readonly parts: readonly boolean[]
  /** For what is said when it is solved. */
  readonly facts: Facts
  /** The run's setup differs from the exercise's, so it cannot solve it. */
  readonly otherwise: boolean
}

/** A page that was played. */
export interface Staged {
  readonly source: StorySource
  readonly text: string
  readonly story: PlayedStory
}

export interface StoryContext extends StoryAt, Judged {
  readonly source: StorySource | null
  /** Its page; empty until it was played. */
  readonly text: string
  readonly story: PlayedStory | null
  /** The last stop that the reader has seen: those behind it keep their names to themselves. */
  readonly furthest: number
  /** The answer that led on to this stop, which tells it; null at every other one. */
  readonly replied: { readonly step: number; readonly answer: number } | null
  /** The reader chose the answer: of a question that he passed by the right one is shown. */
  readonly chosen: boolean
  /** Whose sentence belongs to the picture. null until the first picture is there. */
  readonly said: StoryAt | null
  /** It was played to, and has only just come: whoever presses *Next* now had not seen it yet. */
  readonly fresh: boolean
  /** Free settings as the reader wants them, and how many hints he has opened. */
  readonly settings: Readonly<Record<string, string>>
  readonly hints: number
  /** The run that is shown is the reader's own attempt, and stays. */
  readonly resumes: boolean
  /** Of a drill: where its cover was lifted. */
  readonly lifted: Pos | null
  /** The story that waits while questions are drawn by lot; the one that is drawn; how many in a row were answered rightly. */
  readonly behind: Pick<StoryContext, 'story' | 'text' | 'step' | 'furthest'> | null
  readonly drawn: { readonly id: QuestionId; readonly seed: number } | null
  readonly streak: number
  /** Why it cannot be shown, in English. */
  readonly problem: string | null
}

export const UNJUDGED: Judged = { solved: null, parts: [], facts: {}, otherwise: false }

export const CLOSED: StoryContext = {
  ...UNJUDGED,
  source: null,
  text: '',
  story: null,
  step: 0,
  answer: null,
  part: 0,
  furthest: 0,
  replied: null,
  chosen: false,
  said: null,
  fresh: false,
  settings: {},
  hints: 0,
  resumes: false,
  lifted: null,
  behind: null,
  drawn: null,
  streak: 0,
  problem: null,
}

/** A moment of a story and the run that it is of. `from`: where whoever comes from elsewhere begins to watch; null: right there. */
export interface Stop {
  readonly run: PlayedRun
  readonly pos: Pos
  readonly from: Pos | null
}

/** Whether what is open is told, or left to the reader: in the open, or under a cover. Of anybody's page that is known once it was played. */
export function mannerOf({ source, story }: StoryContext): 'story' | 'exercise' | 'drill' | null {
  if (source === null) return null
  if (story !== null) return story.task === null ? 'story' : story.task.covered ? 'drill' : 'exercise'
  return source.kind === 'exercise' || source.kind === 'drill' ? source.kind : 'story'
}

/** The stop where the reader is; null while nothing is open. */
export function stepOf({ story, step }: Pick<StoryContext, 'story' | 'step'>): PlayedStop | null {
  return story?.stops[step] ?? null
}

/** An answer by its place; behind the answers stand what people ask next. */
export function branchOf(stop: PlayedStop | null, place: number | null): PlayedBranch | null {
  return stop === null || place === null ? null : ([...stop.answers, ...stop.asides][place] ?? null)
}

/** What is said at a place of a story. */
export function saidAt(story: PlayedStory | null, { step, answer, part }: StoryAt): PlayedSaid | null {
  const stop = stepOf({ story, step })
  return branchOf(stop, answer)?.said[part] ?? stop
}

/** The place that *Next* leads to; null at the story's end. An open question is answered rightly on the way. */
export function nextOf(context: StoryContext): Partial<StoryContext> | null {
  const { story, step, answer, part } = context
  const stop = stepOf(context)
  if (story === null || stop === null) return null
  const right = stop.answers.findIndex((one) => one.right === true)
  if (answer === null && right >= 0) return answered(context, right, false)
  if (part + 1 < (branchOf(stop, answer)?.said.length ?? 0)) return { part: part + 1 }
  // What people ask next was asked before the question was answered.
  if (answer !== null && right >= 0 && answer >= stop.answers.length) return { answer: null, part: 0 }
  return step + 1 < story.stops.length ? { ...at(context, step + 1), replied: null } : null
}

/** An answer that says nothing of its own leads on to the next stop. */
export function answered(context: StoryContext, answer: number, chosen: boolean): Partial<StoryContext> {
  const { story, step } = context
  const isMute = branchOf(stepOf(context), answer)?.said.length === 0
  const isAside = answer >= (stepOf(context)?.answers.length ?? 0)
  return isMute && !isAside && story?.stops[step + 1] !== undefined
    ? { ...at(context, step + 1), chosen, replied: { step, answer } }
    : { answer, part: 0, chosen, replied: null }
}

export function at(
  { furthest }: StoryContext,
  step: number,
): StoryAt & Pick<StoryContext, 'furthest' | 'replied'> {
  return { step, answer: null, part: 0, furthest: Math.max(furthest, step), replied: null }
}

/** The kind of question that can be drawn by lot here: at the end of a story that names one, and of such a question. */
export function anotherOf(context: StoryContext): QuestionId | null {
  if (context.story === null || nextOf(context) !== null) return null
  return context.drawn?.id ?? QUESTION_IDS.find((id) => context.story?.next.includes(id)) ?? null
}

/** The moment that the story shows, or is on its way to. */
export function stopOf(context: StoryContext): Stop {
  const { story, step, answer, part } = context
  const said = saidAt(story, context)
  const run = story?.runs[said?.run ?? -1]
  if (story === null || said === null || run === undefined)
    throw new Error('a story that is told has a stop and its run')
  if (story.task !== null) return { run, pos: story.task.begins, from: null }
  const before =
    answer === null
      ? story.stops[step - 1]
      : saidAt(story, { step, answer: part > 0 ? answer : null, part: part - 1 })
  const earlier = story.runs[before?.run ?? -1]
  return {
    run,
    pos: said.pos,
    from: before == null || earlier === undefined ? null : commonEnd(earlier, before.pos, run),
  }
}

/** While time plays on: from which moment on the sentence that stands is pale. null: at once, since the way does not begin with it. */
export function fadesAt(context: StoryContext): Pos | null {
  const { story, said, step, answer, part } = context
  const to = saidAt(story, context)
  const last = said === null ? null : saidAt(story, said)
  const before =
    answer === null
      ? story?.stops[step - 1]
      : saidAt(story, { step, answer: part > 0 ? answer : null, part: part - 1 })
  return to !== null && last !== null && last === before && last.run === to.run ? to.fades : null
}

/** `pos`, where one run has done the same lines until then as the other; null where it is another cluster's. */
function commonEnd(one: PlayedRun, pos: Pos, other: PlayedRun): Pos | null {
  if (one === other) return pos
  const done = (run: PlayedRun): readonly PlayedRun['lines'][number][] =>
    run.lines.filter(({ text }) => !text.startsWith('set '))
  const before = done(one).filter(({ to }) => to.at < pos.at || (to.at === pos.at && to.seq <= pos.seq))
  const same = done(other).slice(0, before.length)
  const isSame = same.length === before.length && same.every(({ text }, i) => text === before[i]?.text)
  return isSame ? (same.at(-1)?.to ?? null) : null
}
