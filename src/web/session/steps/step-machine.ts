import { and, assertEvent, assign, fromCallback, setup, type ActorRefFrom, type SnapshotFrom } from 'xstate'

import type { Pos } from '../../../model/position.ts'
import type { StepCaption } from '../../../model/steps/captions.ts'
import type { DemoId } from '../../../model/steps/demos.ts'
import type { Step } from '../../../model/steps/step.ts'
import type { PlaybackSpeed } from '../../../playback/playhead.ts'
import type { WriteStage } from '../../../model/panels/write-stages.ts'

/** The steps to play, and what they belong to. */
export type StepSequence = { readonly steps: readonly Step[] } &
  /** The next step of a story, which the story machine chooses. */
  (
    | { readonly kind: 'story' }
    /** The waits of a planned action, such as adding a member. Playback continues after them. */
    | { readonly kind: 'action' }
    /** A followed write. Each of its stages is a still frame, and the steps have the same order. */
    | { readonly kind: 'write'; readonly stages: readonly WriteStage[] }
    | {
        readonly kind: 'demo'
        readonly id: DemoId
        /** The position before the demo's first input, from which its what-if starts too. */
        readonly start: Pos
        readonly whatIf: StepCaption | null
      }
  )

/** Events of the step machine. See the diagram in `docs/modes.md`. */
export type StepMachineEvent =
  /**
   * Plays a sequence from step `index`, by default the first. A story or an action plays on from the playhead, unless `rewinds`
   * is set.
   */
  | {
      readonly type: 'OPEN'
      readonly sequence: StepSequence
      readonly index?: number
      readonly rewinds?: boolean
    }
  /** Goes straight to the end of step `index`, by default the first. */
  | { readonly type: 'SHOW'; readonly sequence: StepSequence; readonly index?: number }
  /** Goes to a share of step `index`, from 0 up to 1, and plays the sequence from there once playback is running. */
  | {
      readonly type: 'SCRUB'
      readonly sequence: StepSequence
      readonly index: number
      readonly share: number
    }
  /** The playhead has reached the start or the end of the step. */
  | { readonly type: 'ARRIVED' }
  /** Plays the next step. During playback, skips the rest of the current one. */
  | { readonly type: 'NEXT' }
  /** Shows the end of the previous or the given step, and stays there. */
  | { readonly type: 'BACK' }
  | { readonly type: 'GO'; readonly index: number }
  /** Plays all steps again. */
  | { readonly type: 'REPLAY' }
  /** The user has pressed Play at the end of a step. */
  | { readonly type: 'RESUME' }
  /** Ends the sequence, as when the user moves the playhead or changes the run. */
  | { readonly type: 'CLOSE' }
  /** The user chooses a speed. */
  | { readonly type: 'SPEED'; readonly speed: PlaybackSpeed }
  /** Fast-forwards free play by a factor while the user waits for something. 1 ends that. */
  | { readonly type: 'HURRY'; readonly factor: number }

export interface StepMachineContext {
  readonly sequence: StepSequence | null
  /** The index of the current step. */
  readonly index: number
  /** Whether each step is followed by the next without a press. */
  readonly isAutoplay: boolean
}

/** A step with the sequence that it belongs to. */
export interface ActiveStep {
  readonly sequence: StepSequence
  readonly step: Step
  /** The share of the step to start at. By default it plays from the playhead. */
  readonly share?: number
}

/** Type-only placeholder for XState. */
const TYPES = {} as { context: StepMachineContext; events: StepMachineEvent; tags: 'moving' }

const CLOSED: StepMachineContext = { sequence: null, index: 0, isAutoplay: false }

const NAVIGATION = {
  BACK: { guard: 'hasPrevious', target: 'seeking', actions: 'back' },
  GO: { guard: 'hasStep', target: 'seeking', actions: 'go' },
  REPLAY: { target: 'rewinding', actions: 'restart' },
} as const

/**
 * State machine that plays the steps of stories, demos, planned actions and followed writes. `step-player.ts` provides the side
 * effects: `seek` shows the end of a step, `rewind` its start, and `play` plays it. Each ends with `ARRIVED`.
 */
export const stepMachine = setup({
  types: TYPES,
  actors: {
    seek: fromCallback<StepMachineEvent, ActiveStep>(() => undefined),
    rewind: fromCallback<StepMachineEvent, ActiveStep>(() => undefined),
    play: fromCallback<StepMachineEvent, ActiveStep>(() => undefined),
  },
  guards: {
    hasNext: ({ context }) => !isAtLastStep(context),
    hasPrevious: ({ context }) => context.index > 0,
    hasStep: ({ context, event }) =>
      event.type === 'GO' && context.sequence?.steps[event.index] !== undefined,
    continues: ({ context }) => context.isAutoplay && !isAtLastStep(context),
    startsAtPlayhead: ({ event }) =>
      event.type === 'OPEN' && event.rewinds !== true && ['story', 'action'].includes(event.sequence.kind),
    endsInFreePlay: ({ context }) => isAtLastStep(context) && context.sequence?.kind === 'action',
    /** At a fixed speed, a demo's captions could not be read. */
    overridesDemo: ({ context, event }) =>
      context.sequence?.kind === 'demo' && event.type === 'SPEED' && event.speed !== 'auto',
    isWrite: ({ context }) => context.sequence?.kind === 'write',
    /** With reduced motion, every step is a still frame. */
    isMotionReduced: () => false,
  },
  actions: {
    open: assign(({ event }) => {
      assertEvent(event, ['OPEN', 'SHOW', 'SCRUB'])
      return { sequence: event.sequence, index: event.index ?? 0, isAutoplay: true }
    }),
    close: assign(CLOSED),
    advance: assign({ index: ({ context }) => context.index + 1 }),
    back: assign({ index: ({ context }) => context.index - 1, isAutoplay: false }),
    go: assign(({ event }) => (event.type === 'GO' ? { index: event.index, isAutoplay: false } : {})),
    restart: assign({ index: 0, isAutoplay: true }),
    resume: assign({ index: ({ context }) => context.index + 1, isAutoplay: true }),
    /** Hands the playhead back to free play. */
    release: () => undefined,
    applySpeed: () => undefined,
  },
}).createMachine({
  id: 'steps',
  context: CLOSED,
  initial: 'closed',
  on: {
    OPEN: [
      { guard: 'startsAtPlayhead', target: '.playing', actions: 'open' },
      { target: '.rewinding', actions: 'open' },
    ],
    SHOW: { target: '.seeking', actions: 'open' },
    SCRUB: { target: '.playing', actions: 'open' },
    CLOSE: '.closed',
    SPEED: [{ guard: 'overridesDemo', target: '.closed', actions: 'applySpeed' }, { actions: 'applySpeed' }],
  },
  states: {
    closed: { entry: ['close', 'release'], on: { HURRY: { actions: 'applySpeed' } } },
    /** Going to the start of the step. */
    rewinding: {
      tags: 'moving',
      always: { guard: 'isMotionReduced', target: 'seeking' },
      invoke: { src: 'rewind', input: ({ context }) => getActiveStep(context) },
      on: { ARRIVED: 'playing' },
    },
    playing: {
      tags: 'moving',
      invoke: {
        src: 'play',
        input: ({ context, event }) => ({
          ...getActiveStep(context),
          ...(event.type === 'SCRUB' && { share: event.share }),
        }),
      },
      on: {
        ...NAVIGATION,
        ARRIVED: [
          { guard: 'continues', target: 'playing', reenter: true, actions: 'advance' },
          { guard: 'endsInFreePlay', target: 'closed' },
          { target: 'seeking' },
        ],
        NEXT: [{ guard: 'continues', target: 'rewinding', actions: 'advance' }, { target: 'seeking' }],
      },
    },
    /** Going to the end of the step. */
    seeking: {
      invoke: { src: 'seek', input: ({ context }) => getActiveStep(context) },
      on: { ARRIVED: 'resting' },
    },
    /** Paused at the end of the step. After the last one, this is the held frame. */
    resting: {
      on: {
        ...NAVIGATION,
        NEXT: [
          { guard: and(['isWrite', 'hasNext']), target: 'seeking', actions: 'advance' },
          { guard: 'hasNext', target: 'rewinding', actions: 'advance' },
        ],
        RESUME: [
          { guard: 'isWrite', target: 'closed' },
          { guard: 'hasNext', target: 'rewinding', actions: 'resume' },
          { target: 'closed' },
        ],
      },
    },
  },
})

export type StepActor = ActorRefFrom<typeof stepMachine>
export type StepMachineState = SnapshotFrom<typeof stepMachine>

export function isAtLastStep({ sequence, index }: StepMachineContext): boolean {
  return index + 1 >= (sequence?.steps.length ?? 0)
}

/** Returns the demo that is playing, and whether it has reached its last frame. Null if there is none. */
export function selectDemo(state: StepMachineState): { readonly id: DemoId; readonly held: boolean } | null {
  const { sequence } = state.context
  if (sequence?.kind !== 'demo') return null
  return { id: sequence.id, held: state.matches('resting') && isAtLastStep(state.context) }
}

function getActiveStep({ sequence, index }: StepMachineContext): ActiveStep {
  const step = sequence?.steps[index]
  if (sequence === null || step === undefined) throw new Error('an open sequence must have a current step')
  return { sequence, step }
}
