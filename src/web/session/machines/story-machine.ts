import {
  assertEvent,
  assign,
  fromCallback,
  fromPromise,
  setup,
  waitFor,
  type ActorRefFrom,
  type SnapshotFrom,
} from 'xstate'

import type { Pos } from '../../../model/position.ts'
import type { Beside } from '../../../model/story/beside.ts'
import type { StorySource } from '../../../model/story/source.ts'
import {
  anotherOf,
  answered,
  at,
  branchOf,
  CLOSED,
  mannerOf,
  nextOf,
  saidAt,
  stepOf,
  stopOf,
  UNJUDGED,
  type Judged,
  type Staged,
  type Stop,
  type StoryContext,
} from './story-state.ts'

/** What the reader asks of a story. `docs/modes.md` has the picture. */
export type StoryEvent =
  | {
      readonly type: 'OPEN'
      readonly source: StorySource
      /** One beyond the last means the last. */
      readonly step?: number
      /** The run that is shown is the reader's own attempt at this exercise, and stays. */
      readonly resumes?: boolean
    }
  /** Plays on to the next sentence, or to the right answer of an open question; while that plays, goes to its end. */
  | { readonly type: 'NEXT' }
  /** The moment that answered a question, once more. */
  | { readonly type: 'REPLAY' }
  | { readonly type: 'BACK' }
  | { readonly type: 'GO'; readonly step: number }
  /** An answer by its place; behind the answers stand what people ask next. */
  | { readonly type: 'ANSWER'; readonly answer: number }
  /** The reader moved the playhead, or did something to the cluster: what the stop says is no longer what is seen. */
  | { readonly type: 'STRAY' }
  /** A question that is drawn by lot; back to the story that asked it. */
  | { readonly type: 'ANOTHER'; readonly seed: number }
  | { readonly type: 'LESSON' }
  /** The same story in another language. */
  | { readonly type: 'REWORD'; readonly staged: Staged }
  /** Of an exercise: the next hint; its start once more; its start with a free setting changed. */
  | { readonly type: 'HINT' }
  | { readonly type: 'AGAIN' }
  | { readonly type: 'SET'; readonly key: string; readonly value: string }
  | { readonly type: 'JUDGED'; readonly judged: Judged }
  /** Of a drill: the reader gives up, or has seen enough. */
  | { readonly type: 'LIFT'; readonly at: Pos }
  | { readonly type: 'LEAVE' }

/** How a walk to a moment ended: time played up to it, it was shown at once, or the reader went elsewhere. */
export type Walked = 'played' | 'shown' | 'left'

/** What is to be staged, and how. */
export interface Order extends Pick<StoryContext, 'settings' | 'resumes' | 'drawn' | 'step'> {
  readonly source: StorySource
  /** The reader is at its task already. */
  readonly isTask: boolean
}

/** Read by the compiler only. */
const TYPES = {} as { context: StoryContext; events: StoryEvent; tags: 'told' | 'tried' }

/** So long after a sentence has come by itself, in ms, a press is still meant for the wait before it. */
const FRESH_MS = 1000
/** Somebody on call has to see that it is over before the cover goes. */
const SEEN_MS = 3000

/** Ways that are open wherever a story is told. */
const BACK_AND_ELSEWHERE = {
  BACK: [
    { guard: 'wasAnswered', target: 'arriving', actions: 'ask' },
    { guard: 'hasBefore', target: 'arriving', actions: 'back' },
    { guard: 'isBehind', target: 'arriving', actions: 'resumeLesson' },
  ],
  GO: { guard: 'hasStep', target: 'arriving', actions: 'go' },
  LESSON: { guard: 'isBehind', target: 'arriving', actions: 'resumeLesson' },
} as const

/** And wherever the reader works on a task. */
const AT_A_TASK = {
  AGAIN: { target: 'arriving', actions: 'begin' },
  SET: { guard: 'isFree', target: 'staging', actions: 'set' },
  LIFT: { guard: 'isDrill', target: 'lifted', actions: 'lift' },
} as const

/**
 * Where a reader is in a story. `told`: what the stop says is true of the moment that is shown. `tried`: the reader works on a task. What
 * it does to the run is given to it (`story-player.ts`): `stage` plays the page, `arrive` shows a moment, `walk` plays on to one, `watch`
 * tells when the reader goes elsewhere, `judge` whether he has reached the goal; `play` lets time go on.
 */
export const storyMachine = setup({
  types: TYPES,
  actors: {
    stage: fromPromise<Staged, Order>(() => Promise.reject(new Error('given by whoever tells'))),
    arrive: fromPromise<unknown, Stop>(() => Promise.resolve()),
    walk: fromPromise<Walked, Stop>(() => Promise.resolve('shown')),
    watch: fromCallback<StoryEvent, Stop>(() => undefined),
    judge: fromCallback<StoryEvent, Staged>(() => undefined),
  },
  guards: {
    hasNext: ({ context }) => nextOf(context) !== null,
    hasBefore: ({ context }) => context.step > 0,
    isFresh: ({ context }) => context.fresh,
    wasAnswered: ({ context }) => context.answer !== null,
    canReplay: ({ context }) => stopOf(context).from !== null,
    hasAnswer: ({ context, event }) =>
      event.type === 'ANSWER' && branchOf(stepOf(context), event.answer) !== null,
    isTask: ({ context }) => context.story?.task != null,
    isDrill: ({ context }) => mannerOf(context) === 'drill',
    hasAnother: ({ context }) => anotherOf(context) !== null,
    isBehind: ({ context }) => context.behind !== null,
    hasHint: ({ context }) => context.hints < (context.story?.task?.hints.length ?? 0),
    isFree: ({ context, event }) =>
      event.type === 'SET' && context.story?.task?.free.includes(event.key) === true,
    isSolved: ({ event }) => event.type === 'JUDGED' && event.judged.solved !== null,
    isUnsolved: ({ event }) => event.type === 'JUDGED' && event.judged.solved === null,
    isStop: ({ context, event }) => event.type === 'GO' && context.story?.stops[event.step] !== undefined,
    hasStep: ({ context, event }) =>
      event.type === 'GO' &&
      context.story?.stops[event.step] !== undefined &&
      (event.step !== context.step || context.answer !== null),
  },
  actions: {
    take: assign(({ event }) => {
      assertEvent(event, 'OPEN')
      const step = event.step ?? 0
      return { ...CLOSED, source: event.source, step, furthest: step, resumes: event.resumes ?? false }
    }),
    forget: assign(CLOSED),
    play: () => undefined,
    say: assign({ said: ({ context: { step, answer, part } }) => ({ step, answer, part }) }),
    settle: assign({ fresh: false }),
    on: assign(({ context }) => nextOf(context) ?? {}),
    back: assign(({ context }) => at(context, context.step - 1)),
    ask: assign(({ context: { answer, part } }) =>
      part > 0 ? { answer, part: part - 1 } : { answer: null },
    ),
    go: assign(({ context, event }) => (event.type === 'GO' ? at(context, event.step) : {})),
    reword: assign(({ event }) => (event.type === 'REWORD' ? event.staged : {})),
    hint: assign({ hints: ({ context }) => context.hints + 1 }),
    judged: assign(({ event }) => (event.type === 'JUDGED' ? event.judged : {})),
    begin: assign({ ...UNJUDGED, lifted: null }),
    lift: assign({ lifted: ({ context, event }) => (event.type === 'LIFT' ? event.at : context.solved) }),
    set: assign(({ context, event }) => {
      assertEvent(event, 'SET')
      return {
        ...UNJUDGED,
        settings: { ...context.settings, [event.key]: event.value },
        resumes: false,
        problem: null,
      }
    }),
    choose: assign(({ context, event }) => {
      assertEvent(event, 'ANSWER')
      const right = branchOf(stepOf(context), event.answer)?.right === true
      return { ...answered(context, event.answer, true), streak: right ? context.streak + 1 : 0 }
    }),
    askAnother: assign(({ context, event }) => {
      assertEvent(event, 'ANOTHER')
      const { story, text, step, furthest, behind } = context
      const id = anotherOf(context)
      const first = { behind: { story, text, step, furthest }, streak: 0 }
      const drawn = id === null ? null : { id, seed: event.seed }
      return { ...(behind === null ? first : {}), ...at(context, 0), drawn, story: null, said: null }
    }),
    resumeLesson: assign(({ context }) => ({
      ...at(context, 0),
      ...context.behind,
      behind: null,
      drawn: null,
      said: null,
    })),
  },
}).createMachine({
  id: 'story',
  context: CLOSED,
  initial: 'closed',
  on: {
    OPEN: { target: '.staging', actions: 'take' },
    LEAVE: { target: '.closed', actions: 'forget' },
    REWORD: { actions: 'reword' },
  },
  states: {
    closed: {},
    /** Its page is played, in the worker. */
    staging: {
      invoke: {
        src: 'stage',
        input: ({ context }) => orderOf(context),
        onDone: [
          {
            guard: ({ context, event }) => context.resumes && event.output.story.task !== null,
            target: 'trying',
            actions: assign(({ event }) => event.output),
          },
          {
            target: 'arriving',
            actions: assign(({ context: { step, furthest }, event: { output } }) => {
              const last = output.story.task === null ? output.story.stops.length - 1 : 0
              return { ...output, said: null, step: Math.min(step, last), furthest: Math.min(furthest, last) }
            }),
          },
        ],
        onError: { target: 'failed', actions: assign({ problem: ({ event }) => messageOf(event.error) }) },
      },
    },
    /** A free setting that was refused can be set again. */
    failed: { on: { SET: AT_A_TASK.SET } },
    /** Its moment is looked up. */
    arriving: {
      invoke: {
        src: 'arrive',
        input: ({ context }) => stopOf(context),
        onDone: [{ guard: 'isTask', target: 'trying', actions: 'play' }, { target: 'here' }],
      },
    },
    here: {
      tags: 'told',
      entry: 'say',
      exit: 'settle',
      after: { [FRESH_MS]: { guard: 'isFresh', actions: 'settle' } },
      invoke: { src: 'watch', input: ({ context }) => stopOf(context) },
      on: {
        ...BACK_AND_ELSEWHERE,
        NEXT: [
          { guard: 'isFresh', actions: 'settle' },
          { guard: 'hasNext', target: 'coming', actions: 'on' },
        ],
        REPLAY: { guard: 'canReplay', target: 'rewinding' },
        ANSWER: { guard: 'hasAnswer', target: 'coming', actions: 'choose' },
        ANOTHER: { guard: 'hasAnother', target: 'staging', actions: 'askAnother' },
        STRAY: 'away',
      },
    },
    /** To where the stop, or the answer, begins to play. */
    rewinding: {
      invoke: {
        src: 'arrive',
        input: ({ context }) => {
          const stop = stopOf(context)
          return { ...stop, pos: stop.from ?? stop.pos }
        },
        onDone: 'coming',
      },
    },
    /** Time plays on to it. */
    coming: {
      invoke: {
        src: 'walk',
        input: ({ context }) => stopOf(context),
        onDone: [
          {
            guard: ({ event }) => event.output !== 'left',
            target: 'here',
            actions: assign({ fresh: ({ event }) => event.output === 'played' }),
          },
          { target: 'away' },
        ],
      },
      on: { ...BACK_AND_ELSEWHERE, NEXT: 'arriving' },
    },
    /** The reader plays on alone; the story waits where it was. */
    away: {
      on: {
        NEXT: 'arriving',
        GO: { guard: 'isStop', target: 'arriving', actions: 'go' },
        LESSON: BACK_AND_ELSEWHERE.LESSON,
      },
    },
    /** The reader works on a task, with whatever tools there are. */
    trying: {
      tags: 'tried',
      invoke: { src: 'judge', input: ({ context }) => stagedOf(context) },
      on: {
        ...AT_A_TASK,
        JUDGED: [{ guard: 'isSolved', target: 'solved', actions: 'judged' }, { actions: 'judged' }],
        HINT: { guard: 'hasHint', actions: 'hint' },
      },
    },
    /** The goal was reached. Who takes back what reached it is trying again. */
    solved: {
      tags: 'tried',
      invoke: { src: 'judge', input: ({ context }) => stagedOf(context) },
      after: { [SEEN_MS]: AT_A_TASK.LIFT },
      on: { ...AT_A_TASK, JUDGED: { guard: 'isUnsolved', target: 'trying', actions: 'judged' } },
    },
    /** A drill's cover is gone: everything can be seen, and played again. */
    lifted: { on: { AGAIN: AT_A_TASK.AGAIN } },
  },
})

export type StoryActor = ActorRefFrom<typeof storyMachine>
export type StoryState = SnapshotFrom<typeof storyMachine>

/** Its page is played, or its moment looked up: what it says is not shown yet. */
export function isOpening(now: StoryState): boolean {
  return now.matches('staging') || now.matches('arriving')
}

/** Resolves when what was opened is shown, or cannot be. */
export function opened(story: StoryActor): Promise<StoryState> {
  return waitFor(story, (now) => !isOpening(now))
}

/** Whether a story speaks, and not the run: at a task, or away from the story, the reader plays alone. */
export function speaking(now: StoryState): boolean {
  return mannerOf(now.context) === 'story' && !now.matches('away')
}

/** A question that waits for an answer: what comes is hidden. */
export function asks(now: StoryState): boolean {
  const stop = stepOf(now.context)
  return now.matches('here') && now.context.answer === null && (stop?.answers.length ?? 0) > 0
}

/** What a question keeps to itself until it is answered: the lens, or with it the picture. Whoever went elsewhere sees everything. */
export function coverOf(now: StoryState): 'lens' | 'picture' | null {
  const stop = stepOf(now.context)
  if (stop === null || stop.answers.length === 0 || now.context.answer !== null || !speaking(now)) return null
  return stop.shown.what === 'only clients' ? 'picture' : stop.shown.what === 'nothing' ? 'lens' : null
}

/** The run that stands beside the story's own: from the sentence that brings it, for as long as the story has it, also for who moves in time. */
export function besideOf(now: StoryState): Beside | null {
  const { story, said } = now.context
  if (said === null || mannerOf(now.context) !== 'story' || saidAt(story, now.context)?.beside == null)
    return null
  return saidAt(story, said)?.beside ?? null
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

export function orderOf({ source, settings, resumes, drawn, step, story }: StoryContext): Order {
  if (source === null) throw new Error('a story is staged when it was asked for')
  return { source, settings, resumes, drawn, step, isTask: story?.task != null }
}

function stagedOf({ source, text, story }: StoryContext): Staged {
  if (source === null || story === null) throw new Error('a task is tried when it was staged')
  return { source, text, story }
}
