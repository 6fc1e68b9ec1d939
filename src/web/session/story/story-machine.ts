import {
  assertEvent,
  assign,
  fromCallback,
  fromPromise,
  setup,
  type ActorRefFrom,
  type SnapshotFrom,
} from 'xstate'

import type { SideBySideRun } from '../../../story/comparison.ts'
import { storyAtSliderIndex } from '../../../story/story.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import {
  applyQuizAnswer,
  applySliderIndex,
  storyPositionAtStep,
  getQuizBranch,
  CLOSED_STORY_CONTEXT,
  getStoryMode,
  computeNextStoryPosition,
  getStoryCaptionAt,
  getCurrentStoryStep,
  getStoryMoment,
  INITIAL_GOAL_STATUS,
  type ExerciseGoalStatus,
  type LoadedStory,
  type StoryMoment,
  type StoryMachineContext,
} from './story-state.ts'

/** Events of the story state machine. See the diagram in `docs/modes.md`. */
export type StoryMachineEvent =
  | {
      readonly type: 'OPEN'
      readonly source: StoryUrlRef
      /** Zero-based step to open. Values past the end select the last step. */
      readonly step?: number
      /** Whether to keep the current run as the user's attempt at this exercise. */
      readonly resumes?: boolean
    }
  /**
   * Plays to the next caption, or to the correct answer of an open quiz question. During playback, skips to the end of
   * it.
   */
  | { readonly type: 'NEXT' }
  /** Replays the playback that led to the current step or quiz answer. */
  | { readonly type: 'REPLAY' }
  /** Shows a step after a share of the playback that leads to it, from 0 up to 1, or with null shows the step itself. */
  | { readonly type: 'SCRUB'; readonly step: number; readonly share: number | null }
  /** Moves the story's slider to an option. The way to a step starts again, and any other moment is shown at once. */
  | { readonly type: 'SLIDE'; readonly index: number }
  | { readonly type: 'BACK' }
  | { readonly type: 'GO'; readonly step: number }
  /** Picks a quiz answer by index. Follow-up questions are numbered after the answers. */
  | { readonly type: 'ANSWER'; readonly answer: number }
  /** The user moved the playhead or changed the cluster, so the caption no longer matches the stage. */
  | { readonly type: 'DIVERGE' }
  /** The step player has finished going to the current step's moment. */
  | { readonly type: 'ARRIVED'; readonly how: StoryAdvanceResult }
  /** Replaces the story with its translation into another language. */
  | { readonly type: 'TRANSLATE'; readonly staged: LoadedStory }
  /** Exercise events: reveal the next hint, restart, or restart with an adjustable setting changed. */
  | { readonly type: 'HINT' }
  | { readonly type: 'AGAIN' }
  | { readonly type: 'SET'; readonly key: string; readonly value: string }
  | { readonly type: 'GOAL_CHECKED'; readonly goalStatus: ExerciseGoalStatus }
  | { readonly type: 'LEAVE' }

/**
 * Result of advancing to a story moment: playback reached it, it was shown at once, or the user moved elsewhere first.
 */
export type StoryAdvanceResult = 'played' | 'shown' | 'left'

/** Request to play up to a moment: from the playhead, for a replay from the moment's `from`, or from a share of the way. */
export interface StoryPlayRequest extends StoryMoment {
  readonly isReplay: boolean
  readonly share: number | null
}

/** Request to load and simulate a story, with its options. */
export interface StoryLoadRequest extends Pick<StoryMachineContext, 'settings' | 'resumes' | 'step'> {
  readonly source: StoryUrlRef
  /** Whether the user is already working on the story's assignment. */
  readonly isAssignment: boolean
}

/** Type-only placeholder for XState. */
const TYPES = {} as {
  context: StoryMachineContext
  events: StoryMachineEvent
  tags: 'narrating' | 'attempting'
}

/**
 * For this many milliseconds after a caption appears, a Next press is taken as a late attempt to skip the playback
 * before it.
 */
const FRESH_MS = 1000

/** The slider of an embed can move the story again before it has arrived. */
const SCRUB = [
  { guard: 'isMidStep', target: 'playing', reenter: true, actions: 'scrub' },
  { target: 'seeking', reenter: true, actions: 'scrub' },
] as const

const SLIDE = { guard: 'hasSlider', target: 'seeking', reenter: true, actions: 'slide' } as const

/** Navigation transitions shared by the states in which a story is being narrated. */
const NAVIGATION_TRANSITIONS = {
  BACK: [
    { guard: 'wasAnswered', target: 'seeking', actions: 'undoAnswer' },
    { guard: 'hasBefore', target: 'seeking', actions: 'back' },
  ],
  GO: { guard: 'hasStep', target: 'seeking', actions: 'goToStep' },
  SCRUB,
  SLIDE,
} as const

/** Transitions shared by the states in which the user works on an assignment. */
const ASSIGNMENT_TRANSITIONS = {
  AGAIN: { target: 'seeking', actions: 'restart' },
  SET: { guard: 'isFree', target: 'loading', actions: 'set' },
} as const

/**
 * State machine for the user's progress through a story. The `narrating` tag means the caption matches the displayed moment,
 * and `attempting` that the user is working on an assignment.
 *
 * `story-actor.ts` provides the side effects: `load` simulates the page, `seek` and `playTo` have the step player go to a
 * moment, `watchPlayhead` reports when the user moves away, `checkGoal` checks the goal, and `play` starts playback.
 */
export const storyMachine = setup({
  types: TYPES,
  actors: {
    load: fromPromise<LoadedStory, StoryLoadRequest>(() =>
      Promise.reject(new Error('the story actor must provide this actor')),
    ),
    seek: fromCallback<StoryMachineEvent, StoryMoment>(() => undefined),
    playTo: fromCallback<StoryMachineEvent, StoryPlayRequest>(() => undefined),
    watchPlayhead: fromCallback<StoryMachineEvent, StoryMoment>(() => undefined),
    checkGoal: fromCallback<StoryMachineEvent, LoadedStory>(() => undefined),
  },
  guards: {
    hasNext: ({ context }) => computeNextStoryPosition(context) !== null,
    hasBefore: ({ context }) => context.step > 0,
    isFresh: ({ context }) => context.fresh,
    wasAnswered: ({ context }) => context.answer !== null,
    canReplay: ({ context }) => getStoryMoment(context).from !== null,
    hasAnswer: ({ context, event }) =>
      event.type === 'ANSWER' && getQuizBranch(getCurrentStoryStep(context), event.answer) !== null,
    hasSlider: ({ context }) => context.story?.slider !== undefined,
    isTask: ({ context }) => context.story?.task != null,
    hasHint: ({ context }) => context.hints < (context.story?.task?.hints.length ?? 0),
    isFree: ({ context, event }) =>
      event.type === 'SET' && context.story?.task?.free.includes(event.key) === true,
    isSolved: ({ event }) => event.type === 'GOAL_CHECKED' && event.goalStatus.solved !== null,
    isUnsolved: ({ event }) => event.type === 'GOAL_CHECKED' && event.goalStatus.solved === null,
    isMidStep: ({ event }) => event.type === 'SCRUB' && event.share !== null,
    isStep: ({ context, event }) => event.type === 'GO' && context.story?.steps[event.step] !== undefined,
    hasStep: ({ context, event }) =>
      event.type === 'GO' &&
      context.story?.steps[event.step] !== undefined &&
      (event.step !== context.step || context.answer !== null),
  },
  actions: {
    open: assign(({ event }) => {
      assertEvent(event, 'OPEN')
      const step = event.step ?? 0
      return {
        ...CLOSED_STORY_CONTEXT,
        source: event.source,
        step,
        furthest: step,
        resumes: event.resumes ?? false,
      }
    }),
    close: assign(CLOSED_STORY_CONTEXT),
    play: () => undefined,
    pause: () => undefined,
    showCaption: assign({ captionAt: ({ context: { step, answer, part } }) => ({ step, answer, part }) }),
    settle: assign({ fresh: false }),
    advance: assign(({ context }) => computeNextStoryPosition(context) ?? {}),
    back: assign(({ context }) => storyPositionAtStep(context, context.step - 1)),
    undoAnswer: assign(({ context: { answer, part } }) =>
      part > 0 ? { answer, part: part - 1 } : { answer: null },
    ),
    goToStep: assign(({ context, event }) =>
      event.type === 'GO' ? storyPositionAtStep(context, event.step) : {},
    ),
    scrub: assign(({ context, event }) => {
      assertEvent(event, 'SCRUB')
      // The way to a step has the caption of the step before it.
      const before = { step: event.step - 1, answer: null, part: 0 }
      return {
        ...storyPositionAtStep(context, event.step),
        ...(event.share !== null && { captionAt: before }),
      }
    }),
    slide: assign(({ context, event }) =>
      event.type === 'SLIDE' ? applySliderIndex(context, event.index, false) : {},
    ),
    slideWhileMoving: assign(({ context, event }) =>
      event.type === 'SLIDE' ? applySliderIndex(context, event.index, true) : {},
    ),
    translate: assign(({ context, event }) => {
      assertEvent(event, 'TRANSLATE')
      return { ...event.staged, story: storyAtSliderIndex(event.staged.story, context.sliderIndex) }
    }),
    hint: assign({ hints: ({ context }) => context.hints + 1 }),
    recordGoal: assign(({ event }) => (event.type === 'GOAL_CHECKED' ? event.goalStatus : {})),
    restart: assign(INITIAL_GOAL_STATUS),
    set: assign(({ context, event }) => {
      assertEvent(event, 'SET')
      return {
        ...INITIAL_GOAL_STATUS,
        settings: { ...context.settings, [event.key]: event.value },
        resumes: false,
        problem: null,
      }
    }),
    choose: assign(({ context, event }) => {
      assertEvent(event, 'ANSWER')
      return applyQuizAnswer(context, event.answer, true)
    }),
  },
}).createMachine({
  id: 'story',
  context: CLOSED_STORY_CONTEXT,
  initial: 'closed',
  on: {
    OPEN: { target: '.loading', actions: 'open' },
    LEAVE: { target: '.closed', actions: 'close' },
    TRANSLATE: { actions: 'translate' },
  },
  states: {
    closed: {},
    /** The worker is simulating the story's page. */
    loading: {
      invoke: {
        src: 'load',
        input: ({ context }) => toStoryLoadRequest(context),
        onDone: [
          {
            guard: ({ context, event }) => context.resumes && event.output.story.task !== null,
            target: 'attempting',
            actions: assign(({ event }) => event.output),
          },
          {
            target: 'seeking',
            actions: assign(({ context: { step, furthest, sliderIndex }, event: { output } }) => {
              const story = storyAtSliderIndex(output.story, sliderIndex)
              const last = story.task === null ? story.steps.length - 1 : 0
              return {
                ...output,
                story,
                captionAt: null,
                step: Math.min(step, last),
                furthest: Math.min(furthest, last),
              }
            }),
          },
        ],
        onError: { target: 'failed', actions: assign({ problem: ({ event }) => messageOf(event.error) }) },
      },
      on: { SLIDE: { actions: 'slide' } },
    },
    /** Loading failed. If an adjustable setting was rejected, it can be set again. */
    failed: { on: { SET: ASSIGNMENT_TRANSITIONS.SET } },
    /** Waiting for the step player to show the current step's moment. */
    seeking: {
      invoke: {
        src: 'seek',
        input: ({ context }) => getStoryMoment(context),
      },
      on: {
        SCRUB,
        SLIDE,
        ARRIVED: [{ guard: 'isTask', target: 'attempting', actions: 'play' }, { target: 'here' }],
      },
    },
    here: {
      tags: 'narrating',
      entry: 'showCaption',
      exit: 'settle',
      after: { [FRESH_MS]: { guard: 'isFresh', actions: 'settle' } },
      invoke: { src: 'watchPlayhead', input: ({ context }) => getStoryMoment(context) },
      on: {
        ...NAVIGATION_TRANSITIONS,
        NEXT: [
          { guard: 'isFresh', actions: 'settle' },
          { guard: 'hasNext', target: 'playing', actions: 'advance' },
        ],
        REPLAY: { guard: 'canReplay', target: 'playing' },
        ANSWER: { guard: 'hasAnswer', target: 'playing', actions: 'choose' },
        DIVERGE: 'diverged',
      },
    },
    /** Waiting for the step player to play up to the current step's moment. */
    playing: {
      invoke: {
        src: 'playTo',
        input: ({ context, event }) => ({
          ...getStoryMoment(context),
          isReplay: event.type === 'REPLAY',
          share: event.type === 'SCRUB' ? event.share : event.type === 'SLIDE' ? 0 : null,
        }),
      },
      on: {
        ...NAVIGATION_TRANSITIONS,
        ARRIVED: [
          {
            guard: ({ event }) => event.how !== 'left',
            target: 'here',
            actions: assign({ fresh: ({ event }) => event.how === 'played' }),
          },
          { target: 'diverged' },
        ],
        SLIDE: { ...SLIDE, target: 'playing', actions: 'slideWhileMoving' },
        NEXT: 'seeking',
        DIVERGE: { target: 'diverged', actions: 'pause' },
      },
    },
    /** The user is exploring freely, and the story waits at its step. */
    diverged: {
      on: {
        SLIDE,
        NEXT: 'seeking',
        GO: { guard: 'isStep', target: 'seeking', actions: 'goToStep' },
      },
    },
    /** The user is working on an assignment. */
    attempting: {
      tags: 'attempting',
      invoke: { src: 'checkGoal', input: ({ context }) => toLoadedStory(context) },
      on: {
        ...ASSIGNMENT_TRANSITIONS,
        GOAL_CHECKED: [
          { guard: 'isSolved', target: 'solved', actions: 'recordGoal' },
          { actions: 'recordGoal' },
        ],
        HINT: { guard: 'hasHint', actions: 'hint' },
      },
    },
    /** The goal has been reached. Undoing the solution returns to `attempting`. */
    solved: {
      tags: 'attempting',
      invoke: { src: 'checkGoal', input: ({ context }) => toLoadedStory(context) },
      on: {
        ...ASSIGNMENT_TRANSITIONS,
        GOAL_CHECKED: { guard: 'isUnsolved', target: 'attempting', actions: 'recordGoal' },
      },
    },
  },
})

export type StoryActor = ActorRefFrom<typeof storyMachine>
export type StoryMachineState = SnapshotFrom<typeof storyMachine>

/** Returns whether a story is being simulated or is seeking to its step, so its caption is not shown yet. */
export function isStoryLoading(snapshot: StoryMachineState): boolean {
  return snapshot.matches('loading') || snapshot.matches('seeking')
}

/** Returns whether a story is on its way to a step, so the displayed moment may still be from another run. */
export function isStoryMoving(snapshot: StoryMachineState): boolean {
  return isStoryLoading(snapshot) || snapshot.matches('playing')
}

/** Returns whether a story provides the captions. False during an assignment and while the user explores freely. */
export function isStoryNarrating(snapshot: StoryMachineState): boolean {
  return getStoryMode(snapshot.context) === 'story' && !snapshot.matches('diverged')
}

/** Returns whether the open story replays a session of real programs, which cannot react to the user. */
export function isStoryRecorded({ context }: StoryMachineState): boolean {
  return context.story?.session !== undefined
}

/**
 * Returns whether an embed would show the open exercise as a plain figure, with its task as the caption. That takes a
 * `layers` line, and no settings or Campaign buttons. An exercise that is still loading counts.
 */
export function isFigureTask(snapshot: StoryMachineState): boolean {
  const { story } = snapshot.context
  if (getStoryMode(snapshot.context) !== 'exercise' || snapshot.matches('failed')) return false
  const [step] = story?.steps ?? []
  return (
    step === undefined ||
    (step.layers !== null && step.sideView.view !== 'terms' && story?.task?.free.length === 0)
  )
}

/** Returns whether a quiz question is waiting for an answer. */
export function isAwaitingQuizAnswer(snapshot: StoryMachineState): boolean {
  const storyStep = getCurrentStoryStep(snapshot.context)
  return snapshot.matches('here') && snapshot.context.answer === null && (storyStep?.answers.length ?? 0) > 0
}

/** Returns whether the story rests at an unanswered quiz question, or is playing toward one. */
export function isQuizAhead(snapshot: StoryMachineState): boolean {
  const answers = getCurrentStoryStep(snapshot.context)?.answers ?? []
  return answers.length > 0 && snapshot.context.answer === null && isStoryNarrating(snapshot)
}

/** Returns whether an unanswered quiz question hides the stage and the panels, as `show only clients` asks. */
export function isClusterHiddenByQuiz(snapshot: StoryMachineState): boolean {
  return getCurrentStoryStep(snapshot.context)?.sideView.view === 'only clients' && isQuizAhead(snapshot)
}

/**
 * Returns the run shown side by side with the story's own, or null. It stays from the caption that introduces it for as
 * long as the story keeps it, even if the user seeks.
 */
export function selectSideBySideRun(snapshot: StoryMachineState): SideBySideRun | null {
  const { story, captionAt } = snapshot.context
  if (
    captionAt === null ||
    getStoryMode(snapshot.context) !== 'story' ||
    getStoryCaptionAt(story, snapshot.context)?.beside == null
  )
    return null
  return getStoryCaptionAt(story, captionAt)?.beside ?? null
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

export function toStoryLoadRequest({
  source,
  settings,
  resumes,
  step,
  story,
}: StoryMachineContext): StoryLoadRequest {
  if (source === null) throw new Error('cannot load a story without a source')
  return { source, settings, resumes, step, isAssignment: story?.task != null }
}

function toLoadedStory({ source, text, story }: StoryMachineContext): LoadedStory {
  if (source === null || story === null)
    throw new Error('an assignment must be loaded before it is attempted')
  return { source, text, story }
}
