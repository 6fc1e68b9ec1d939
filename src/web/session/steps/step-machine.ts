import {
  and,
  assertEvent,
  assign,
  fromCallback,
  not,
  or,
  setup,
  type ActorRefFrom,
  type SnapshotFrom,
} from 'xstate'

import type { PlaybackSpeed } from '../../../playback/playhead.ts'
import { timeRest } from './step-timing.ts'
import type { Step, StepSequence, CompiledStoryStep } from './step.ts'

/** Events of the step machine. See the diagram in `docs/modes.md`. */
export type StepMachineEvent =
  /** Plays a sequence from the start of step `index`, by default the first. */
  | { readonly type: 'OPEN'; readonly sequence: StepSequence; readonly index?: number }
  /** The same from that step's rest, of which a `share` has passed. */
  | {
      readonly type: 'SHOW'
      readonly sequence: StepSequence
      readonly index?: number
      readonly share?: number
    }
  /** Swaps in the same steps with other captions. */
  | { readonly type: 'TRANSLATE'; readonly sequence: StepSequence }
  /** Goes to a share of a step's motion, from 0 up to 1, and plays from there once playback is running. */
  | { readonly type: 'SCRUB'; readonly index: number; readonly share: number }
  /** Goes to a share of a step's rest. By default that is its end, where playback stays. */
  | { readonly type: 'GO'; readonly index: number; readonly share?: number }
  | { readonly type: 'BACK' }
  /** Plays the next step, which after a question is the right answer. During a motion, skips the rest of it. */
  | { readonly type: 'NEXT' }
  /** Plays one of the step's `choices`. */
  | { readonly type: 'CHOOSE'; readonly choice: number }
  /** Plays again from step `index`, by default the current one. */
  | { readonly type: 'REPLAY'; readonly index?: number }
  /** The user has pressed Play. */
  | { readonly type: 'RESUME' }
  /** Ends the sequence, as when the user moves the playhead or changes the run. */
  | { readonly type: 'CLOSE' }
  /** The user chooses a speed. */
  | { readonly type: 'SPEED'; readonly speed: PlaybackSpeed }
  /** Fast-forwards free play by a factor while the user waits for something. 1 ends that. */
  | { readonly type: 'HURRY'; readonly factor: number }
  /** From the side effects: the step's run is on screen, and the work of the current state is done. */
  | { readonly type: 'SHOWN' | 'DONE' }

export interface StepMachineContext {
  readonly sequence: StepSequence | null
  /** The index of the current step. */
  readonly index: number
  /** The share of the motion or the rest at which the current state began. */
  readonly share: number
  /** Whether the sequence plays by itself now. Going back to a step suspends that until Play. */
  readonly isAutoplay: boolean
  /** The last step with choices that was passed, and the reader's choice, or null for Next. */
  readonly turn: { readonly index: number; readonly choice: number | null } | null
  /** Whether the step's run is on screen. */
  readonly isShown: boolean
}

/** The input of the side effects. */
export interface ActiveStep extends StepMachineContext {
  readonly sequence: StepSequence
  readonly step: Step
}

/** Type-only placeholder for XState. */
const TYPES = {} as { context: StepMachineContext; events: StepMachineEvent; tags: 'at-rest' }

const CLOSED: StepMachineContext = {
  sequence: null,
  index: 0,
  share: 0,
  isAutoplay: false,
  turn: null,
  isShown: false,
}

const ADVANCE = { target: 'starting', actions: 'advance' } as const

/** The transitions from a step's rest. */
const ONWARD = {
  NEXT: { guard: 'hasNext', target: 'starting', actions: ['advance', 'play'] },
  CHOOSE: { guard: 'hasChoice', target: 'starting', actions: ['advance', 'resume', 'play'] },
} as const

/** State machine that plays every sequence of steps. `step-player.ts` provides the side effects, which end with `DONE`. */
export const stepMachine = setup({
  types: TYPES,
  actors: {
    move: fromCallback<StepMachineEvent, ActiveStep>(() => undefined),
    seek: fromCallback<StepMachineEvent, ActiveStep>(() => undefined),
    read: fromCallback<StepMachineEvent, ActiveStep>(() => undefined),
  },
  guards: {
    hasNext: ({ context }) => getStep(context)?.next != null,
    hasPrevious: ({ context }) => getStep(context)?.previous != null,
    hasStep: ({ context, event }) => getStep({ ...context, ...event }) !== undefined,
    hasChoice: ({ context, event }) =>
      event.type === 'CHOOSE' && getStep(context)?.choices[event.choice] !== undefined,
    isAutoplay: ({ context }) => context.isAutoplay,
    canAutoplay: ({ context }) => context.sequence?.isAutoplay === true,
    continues: ({ context }) =>
      context.isAutoplay && getStep(context)?.next != null && getStep(context)?.isQuestion === false,
    needsNoRest: ({ context }) => timeRest(getActiveStep(context).step, true) === 0,
    isStory: ({ context }) => context.sequence?.kind === 'story',
    isAction: ({ context }) => context.sequence?.kind === 'action',
    /** At a fixed speed, the caption of a continuous step could not be read. */
    overridesStory: ({ context, event }) =>
      context.sequence?.kind === 'story' &&
      getStep(context)?.isContinuous === true &&
      event.type === 'SPEED' &&
      event.speed !== 'auto',
    hasMotion: ({ context }) => getActiveStep(context).step.beats.length > 0,
  },
  actions: {
    open: assign(({ context, event }) => {
      assertEvent(event, ['OPEN', 'SHOW'])
      const { sequence, index = 0 } = event
      const share = event.type === 'SHOW' ? (event.share ?? 0) : 0
      return {
        ...CLOSED,
        sequence,
        index,
        share,
        isAutoplay: sequence.isAutoplay && share < 1,
        isShown: context.isShown && sequence.steps[index]?.recording === getStep(context)?.recording,
      }
    }),
    close: assign(CLOSED),
    advance: assign(({ context, event }) => {
      const { step, index, turn } = getActiveStep(context)
      const choice = event.type === 'CHOOSE' ? event.choice : null
      return {
        ...moveToStep(context, step.choices[choice ?? -1] ?? step.next ?? index),
        share: 0,
        turn: step.choices.length > 0 ? { index, choice } : turn,
      }
    }),
    back: assign(({ context }) => ({
      ...moveToStep(context, getStep(context)?.previous ?? 0),
      isAutoplay: false,
    })),
    go: assign(({ context, event }) => {
      assertEvent(event, ['GO', 'SCRUB'])
      const { index, share = 1 } = event
      return {
        ...moveToStep(context, index),
        share,
        turn: null,
        isAutoplay: context.sequence?.isAutoplay === true && share < 1,
      }
    }),
    rewind: assign(({ context, event }) => {
      assertEvent(event, 'REPLAY')
      return { ...moveToStep(context, event.index ?? context.index), share: 0 }
    }),
    resume: assign({ isAutoplay: ({ context }) => context.sequence?.isAutoplay === true }),
    endMotion: assign({ share: 0 }),
    play: () => undefined,
    pause: () => undefined,
    /** Makes the step open its view again, in case the reader has changed it. */
    forgetView: () => undefined,
    /** Hands the playhead back to free play. */
    release: () => undefined,
    applySpeed: () => undefined,
    /** Brings back the speed from before a replay, unless the reader has chosen another during it. */
    restoreSpeed: () => undefined,
  },
}).createMachine({
  id: 'steps',
  context: CLOSED,
  initial: 'closed',
  on: {
    OPEN: { target: '.starting', actions: 'open' },
    SHOW: { target: '.seeking', actions: 'open' },
    TRANSLATE: { actions: assign({ sequence: ({ event }) => event.sequence }) },
    SCRUB: { guard: 'hasStep', target: '.starting', actions: 'go' },
    GO: { guard: 'hasStep', target: '.seeking', actions: ['go', 'forgetView'] },
    BACK: { guard: 'hasPrevious', target: '.seeking', actions: 'back' },
    REPLAY: { guard: 'hasStep', target: '.starting', actions: ['rewind', 'forgetView', 'resume', 'play'] },
    RESUME: { actions: 'resume' },
    SHOWN: { actions: assign({ isShown: true }) },
    CLOSE: '.closed',
    SPEED: [{ guard: 'overridesStory', target: '.closed', actions: 'applySpeed' }, { actions: 'applySpeed' }],
  },
  states: {
    closed: {
      entry: ['restoreSpeed', 'close', 'forgetView', 'release'],
      on: { HURRY: { actions: 'applySpeed' } },
    },
    starting: {
      always: [{ guard: or([not('isStory'), 'hasMotion']), target: 'moving' }, { target: 'seeking' }],
    },
    /** Playing the step's motion. */
    moving: {
      invoke: { src: 'move', input: ({ context }) => getActiveStep(context) },
      on: {
        DONE: [
          { guard: and(['continues', 'needsNoRest']), ...ADVANCE },
          { guard: 'isAction', target: 'closed' },
          { target: 'seeking', actions: 'endMotion' },
        ],
        NEXT: [
          { guard: 'continues', target: 'starting', actions: ['advance', 'play'] },
          { target: 'seeking', actions: 'endMotion' },
        ],
      },
    },
    /** Going to the end of the step. */
    seeking: {
      invoke: { src: 'seek', input: ({ context }) => getActiveStep(context) },
      on: { DONE: [{ guard: 'isAutoplay', target: 'reading' }, { target: 'waiting' }] },
    },
    /** Resting while the captions are read. Playback counts as running, so Pause stops this clock. */
    reading: {
      tags: 'at-rest',
      invoke: { src: 'read', input: ({ context }) => getActiveStep(context) },
      on: { ...ONWARD, DONE: [{ guard: 'continues', ...ADVANCE }, { target: 'waiting' }] },
    },
    /** Resting until the reader goes on. */
    waiting: {
      tags: 'at-rest',
      entry: 'pause',
      on: {
        ...ONWARD,
        RESUME: [
          { guard: and(['canAutoplay', 'hasNext']), target: 'starting', actions: ['advance', 'resume'] },
          { target: 'closed' },
        ],
      },
    },
  },
})

export type StepMachineState = SnapshotFrom<typeof stepMachine>

/** Returns the current step, or undefined if no sequence is open. */
export function getStep({ sequence, index }: StepMachineContext): Step | undefined {
  return sequence?.steps[index]
}

/** Returns the current step if it belongs to a story. */
export function getStoryStep({ sequence, index }: StepMachineContext): CompiledStoryStep | undefined {
  return sequence?.kind === 'story' ? sequence.steps[index] : undefined
}

/** Returns the context update for going to another step of the same sequence. */
function moveToStep(
  context: StepMachineContext,
  index: number,
): Pick<StepMachineContext, 'index' | 'isShown'> {
  const isSameRun = getStep({ ...context, index })?.recording === getStep(context)?.recording
  return { index, isShown: context.isShown && isSameRun }
}

function getActiveStep(context: StepMachineContext): ActiveStep {
  const [{ sequence }, step] = [context, getStep(context)]
  if (sequence === null || step === undefined) throw new Error('an open sequence must have a current step')
  return { ...context, sequence, step }
}

/** The one player of stories, planned actions and replays. */
export interface StepPlayer extends ActorRefFrom<typeof stepMachine> {
  /** Returns the share of the current motion or rest that has passed. It changes in every animation frame, so it is no state. */
  playedShare(): number
  /** Returns whether a step moves. With reduced motion, every step of a story is a still. */
  hasMotion(step: Step): boolean
}
