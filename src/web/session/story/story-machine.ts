import { assertEvent, assign, fromCallback, fromPromise, setup, type SnapshotFrom } from 'xstate'

import type { Pos, SimMicros } from '../../../model/position.ts'
import type { ShareLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import type { CaptionValues } from '../../../story/caption-value.ts'
import type { ParagraphPlace } from '../../../story/guide/passages.ts'
import type { CaptionLayers } from '../../../story/page/story-layers.ts'
import { storyAtSliderIndex, type PlayedStory, type StorySlider } from '../../../story/story.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import { getStoryCaptionAt, type StoryPosition, positionOfStep } from './story-position.ts'

/** Result of checking the user's run against an assignment's goal. */
export interface ExerciseGoalStatus {
  /** Position at which the goal was reached, or null while unsolved. */
  readonly solved: Pos | null
  /** The fingerprint of that position, for a link to it. */
  readonly solvedFingerprint: ShareLinkFingerprint | null
  /** For each of the assignment's goals, whether it is reached. */
  readonly goalsReached: readonly boolean[]
  /** The index of the dead end that the run is in, or null. */
  readonly deadEnd: number | null
  /** Placeholder values for the caption shown on success. */
  readonly captionValues: CaptionValues
  /** Whether the run's setup differs from the exercise's, in which case it cannot count as a solution. */
  readonly setupDiffers: boolean
}

/** A story whose page has been loaded and simulated. */
export interface LoadedStory {
  readonly source: StoryUrlRef
  readonly text: string
  readonly story: PlayedStory
}

export interface StoryMachineContext extends ExerciseGoalStatus {
  readonly source: StoryUrlRef | null
  /** Markdown source of the story. Empty until it has loaded. */
  readonly text: string
  readonly story: PlayedStory | null
  /** The option that the user has chosen on the story's slider, or null for its default. It survives a change of language. */
  readonly sliderIndex: number | null
  /** Furthest step that the user has seen. The titles of later steps are hidden. */
  readonly furthest: number
  /** Whether any of its steps has been on screen. */
  readonly hasAppeared: boolean
  /** The position to open, and to return to after the user has explored. */
  readonly bookmark: StoryPosition
  /** Whether the story was opened to look up one paragraph, and the user has not left that step yet. */
  readonly isLookup: boolean
  /** The layers of the story that was open before, which stay while this one loads so that the layout does not flicker. */
  readonly previousLayers: CaptionLayers['layers']
  /** The adjustable settings as the user has set them, and the number of hints revealed. */
  readonly settings: Readonly<Record<string, string>>
  readonly hints: number
  /** Whether the current run is kept as the user's attempt. */
  readonly resumes: boolean
  /** The name under which this attempt is handed in, as typed, or null. It ends with the attempt, because the next may be another student's. */
  readonly student: string | null
  /** English message explaining why the story cannot be shown, or null. */
  readonly problem: string | null
  /** The simulated time at which the reader took over, or null. It stays after the story has closed, until one plays again. */
  readonly takenOverAt: SimMicros | null
  /** The story that was open before, to which a figure's *Start over* returns. */
  readonly previous: RememberedStory | null
}

interface RememberedStory {
  readonly source: StoryUrlRef
  /** The slider of the story that was loaded last. It stays while another loads. */
  readonly slider: StorySlider | null
}

const INITIAL_GOAL_STATUS: ExerciseGoalStatus = {
  solved: null,
  solvedFingerprint: null,
  goalsReached: [],
  deadEnd: null,
  captionValues: {},
  setupDiffers: false,
}

const CLOSED_STORY_CONTEXT: StoryMachineContext = {
  ...INITIAL_GOAL_STATUS,
  source: null,
  text: '',
  story: null,
  sliderIndex: null,
  furthest: 0,
  hasAppeared: false,
  bookmark: positionOfStep(0),
  isLookup: false,
  previousLayers: null,
  settings: {},
  hints: 0,
  resumes: false,
  student: null,
  problem: null,
  takenOverAt: null,
  previous: null,
}

/** Events of the story state machine. See the diagram in `docs/modes.md`. */
export type StoryMachineEvent =
  | {
      readonly type: 'OPEN'
      readonly source: StoryUrlRef
      /** Zero-based step to open. Values past the end select the last step. */
      readonly step?: number
      /** Whether to keep the current run as the user's attempt at this exercise. */
      readonly resumes?: boolean
      /** The name on that attempt. */
      readonly student?: string | null
      /** The place within the step of a paragraph that the user looks up. */
      readonly lookup?: ParagraphPlace | undefined
    }
  /** Shows a step, by default the one that the user has left. */
  | { readonly type: 'GO'; readonly step?: number }
  /** Moves the story's slider to an option. A motion starts again, and a rest is shown at once. */
  | { readonly type: 'SLIDE'; readonly index: number }
  /** The player has a position of this story on screen. */
  | { readonly type: 'REACHED'; readonly position: StoryPosition }
  /** Replaces the story with its translation into another language. */
  | { readonly type: 'TRANSLATE'; readonly loaded: LoadedStory }
  /** Exercise events: reveal the next hint, restart, or restart with an adjustable setting changed. */
  | { readonly type: 'HINT' }
  | { readonly type: 'AGAIN' }
  | { readonly type: 'SET'; readonly key: string; readonly value: string }
  | { readonly type: 'SIGN'; readonly student: string }
  | { readonly type: 'GOAL_CHECKED'; readonly goalStatus: ExerciseGoalStatus }
  /**
   * The reader takes over the run, and an open story waits at its bookmark. `at` is the simulated time, or null if a link
   * has brought a run that someone else changed.
   */
  | { readonly type: 'TAKE_OVER'; readonly at: SimMicros | null }
  /** The same, reported by the player when an action or a seek has ended the story's steps. */
  | { readonly type: 'INTERRUPTED'; readonly at: SimMicros }
  /** Forgets the takeover of a closed story, so that a figure plays its recording again. */
  | { readonly type: 'HAND_BACK' }
  | { readonly type: 'LEAVE' }

/** Request to load and simulate a story, with its options. */
export interface StoryLoadRequest extends Pick<StoryMachineContext, 'settings' | 'resumes'> {
  readonly step: number
  readonly source: StoryUrlRef
  /** Whether the user is already working on the story's assignment. */
  readonly isAssignment: boolean
}

/** Type-only placeholder for XState. */
const TYPES = {} as { context: StoryMachineContext; events: StoryMachineEvent }

/** Transitions shared by the states in which the user works on an assignment. */
const ASSIGNMENT_TRANSITIONS = {
  AGAIN: { target: 'preparing', actions: 'restart' },
  SET: { guard: 'isAdjustable', target: 'loading', actions: 'set' },
} as const

/**
 * State machine that loads a story, hands its steps to the player, and checks an exercise's goal. `story-actor.ts` provides
 * the side effects, and `story-state.ts` combines this state with the player's.
 */
export const storyMachine = setup({
  types: TYPES,
  actors: {
    load: fromPromise<LoadedStory, StoryLoadRequest>(() =>
      Promise.reject(new Error('the story actor must provide this actor')),
    ),
    checkGoal: fromCallback<StoryMachineEvent, LoadedStory>(() => undefined),
  },
  guards: {
    hasSlider: ({ context }) => context.story?.slider !== undefined,
    hasHint: ({ context }) => context.hints < (context.story?.task?.hints.length ?? 0),
    isAdjustable: ({ context, event }) =>
      event.type === 'SET' && context.story?.task?.free.includes(event.key) === true,
    isSolved: ({ event }) => event.type === 'GOAL_CHECKED' && event.goalStatus.solved !== null,
    isUnsolved: ({ event }) => event.type === 'GOAL_CHECKED' && event.goalStatus.solved === null,
    hasStep: ({ context, event }) =>
      event.type === 'GO' && context.story?.steps[event.step ?? 0] !== undefined,
  },
  actions: {
    open: assign(({ context, event }) => {
      assertEvent(event, 'OPEN')
      const step = event.step ?? 0
      return {
        ...CLOSED_STORY_CONTEXT,
        source: event.source,
        bookmark: { ...positionOfStep(step), ...event.lookup?.followUp },
        isLookup: event.lookup !== undefined,
        furthest: step,
        previousLayers: getStoryCaptionAt(context.story, context.bookmark)?.layers ?? null,
        resumes: event.resumes ?? false,
        student: event.student ?? null,
        previous: findLatestStory(context),
      }
    }),
    close: assign(({ context }) => ({
      ...CLOSED_STORY_CONTEXT,
      takenOverAt: context.takenOverAt,
      previous: findLatestStory(context),
    })),
    takeOver: assign(({ event }) => ('at' in event ? { takenOverAt: event.at } : {})),
    handBack: assign({ takenOverAt: null }),
    /** Has the player drop the story's steps, unless it already has. */
    dropSteps: () => undefined,
    /** Has the player show the bookmark, or the step of a `GO`. */
    present: () => undefined,
    /** Gives the player the captions of the new language. */
    updateCaptions: () => undefined,
    openTaskView: () => undefined,
    /** Speeds playback up for an exercise about whole logs, and resets that afterward. */
    applySpeedFactor: () => undefined,
    /** Takes the playhead from the player, for the user to work on the task. */
    startAttempt: () => undefined,
    mark: assign(({ context: { furthest, bookmark, isLookup }, event }) => {
      assertEvent(event, 'REACHED')
      return {
        bookmark: event.position,
        isLookup: isLookup && event.position.step === bookmark.step,
        furthest: Math.max(furthest, event.position.step),
        hasAppeared: true,
      }
    }),
    slide: assign(({ context, event }) =>
      event.type === 'SLIDE' ? applySliderIndex(context, event.index) : {},
    ),
    translate: assign(({ context, event }) => {
      assertEvent(event, 'TRANSLATE')
      const story = storyAtSliderIndex(event.loaded.story, context.sliderIndex)
      // The recordings are equal, and the player knows the one on screen by its identity.
      const runs = story.runs.map((run, i) => ({
        ...run,
        recording: (context.story?.runs[i] ?? run).recording,
      }))
      return { ...event.loaded, story: { ...story, runs } }
    }),
    hint: assign({ hints: ({ context }) => context.hints + 1 }),
    recordGoal: assign(({ event }) => (event.type === 'GOAL_CHECKED' ? event.goalStatus : {})),
    restart: assign({ ...INITIAL_GOAL_STATUS, student: null }),
    sign: assign(({ event }) => (event.type === 'SIGN' ? { student: event.student } : {})),
    set: assign(({ context, event }) => {
      assertEvent(event, 'SET')
      return {
        ...INITIAL_GOAL_STATUS,
        settings: { ...context.settings, [event.key]: event.value },
        resumes: false,
        student: null,
        problem: null,
      }
    }),
  },
}).createMachine({
  id: 'story',
  context: CLOSED_STORY_CONTEXT,
  initial: 'closed',
  on: {
    OPEN: { target: '.loading', actions: ['open', 'applySpeedFactor'] },
    LEAVE: { target: '.closed', actions: ['close', 'applySpeedFactor'] },
    TRANSLATE: { actions: ['translate', 'updateCaptions'] },
    TAKE_OVER: { actions: 'takeOver' },
    SIGN: { actions: 'sign' },
  },
  states: {
    closed: { on: { HAND_BACK: { actions: 'handBack' } } },
    /** The worker is simulating the story's page. */
    loading: {
      invoke: {
        src: 'load',
        input: ({ context }) => toStoryLoadRequest(context),
        onDone: [
          {
            guard: ({ context, event }) => context.resumes && event.output.story.task !== null,
            target: 'attempting',
            actions: [
              assign(({ context, event }) => applyLoadedStory(context, event.output)),
              'openTaskView',
              'applySpeedFactor',
            ],
          },
          {
            guard: ({ event }) => event.output.story.task !== null,
            target: 'preparing',
            actions: [
              assign(({ context, event }) => applyLoadedStory(context, event.output)),
              'openTaskView',
              'applySpeedFactor',
            ],
          },
          {
            target: 'open',
            actions: assign(({ context, event }) => applyLoadedStory(context, event.output)),
          },
        ],
        onError: { target: 'failed', actions: assign({ problem: ({ event }) => messageOf(event.error) }) },
      },
      on: { SLIDE: { actions: 'slide' } },
    },
    /** Loading failed. If an adjustable setting was rejected, it can be set again. */
    failed: { on: { SET: ASSIGNMENT_TRANSITIONS.SET } },
    /** The player has the story's steps. */
    open: {
      entry: 'present',
      on: {
        REACHED: { actions: 'mark' },
        GO: { guard: 'hasStep', actions: 'present' },
        SLIDE: { guard: 'hasSlider', actions: ['slide', 'present'] },
        TAKE_OVER: { target: 'takenOver', actions: 'takeOver' },
        INTERRUPTED: { target: 'takenOver', actions: 'takeOver' },
      },
    },
    /** The run is the reader's, and the story waits at its bookmark. */
    takenOver: {
      entry: 'dropSteps',
      on: {
        GO: { guard: 'hasStep', target: 'open', actions: 'handBack' },
        SLIDE: { guard: 'hasSlider', target: 'open', actions: ['slide', 'handBack'] },
      },
    },
    /** Waiting for the player to show the start of an assignment. */
    preparing: { entry: 'present', on: { REACHED: { target: 'attempting', actions: 'startAttempt' } } },
    /** The user is working on an assignment. */
    attempting: {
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
      invoke: { src: 'checkGoal', input: ({ context }) => toLoadedStory(context) },
      on: {
        ...ASSIGNMENT_TRANSITIONS,
        GOAL_CHECKED: { guard: 'isUnsolved', target: 'attempting', actions: 'recordGoal' },
      },
    },
  },
})

export type StoryMachineState = SnapshotFrom<typeof storyMachine>

/** Returns the story that is open, or else the one that was open last. Null if there has been none. */
export function findLatestStory({
  source,
  story,
  previous,
}: Pick<StoryMachineContext, 'source' | 'story' | 'previous'>): RememberedStory | null {
  return source === null ? previous : { source, slider: (story ?? previous)?.slider ?? null }
}

function applyLoadedStory(
  { bookmark, furthest, sliderIndex }: StoryMachineContext,
  loaded: LoadedStory,
): Partial<StoryMachineContext> {
  const story = storyAtSliderIndex(loaded.story, sliderIndex)
  const last = story.task === null ? story.steps.length - 1 : 0
  return {
    ...loaded,
    story,
    bookmark: bookmark.step > last ? positionOfStep(last) : bookmark,
    furthest: Math.min(furthest, last),
  }
}

/** Returns the context update for moving the story's slider. The step stays, and the last step stays the last. */
function applySliderIndex(
  { story: before, bookmark: { step } }: StoryMachineContext,
  sliderIndex: number,
): Partial<StoryMachineContext> {
  if (before === null) return { sliderIndex }
  const story = storyAtSliderIndex(before, sliderIndex)
  const last = story.steps.length - 1
  return {
    story,
    sliderIndex,
    bookmark: positionOfStep(step === before.steps.length - 1 ? last : Math.min(step, last)),
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

export function toStoryLoadRequest({
  source,
  settings,
  resumes,
  bookmark: { step },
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
