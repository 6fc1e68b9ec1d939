/** The player's input. Stories, planned actions and replays each compile to a sequence of complete steps. */
import type { Lang } from '../../../base/lang.ts'
import type { PlaybackSpeed } from '../../../playback/playhead.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { formatStepCaption } from '../../../i18n/captions.ts'
import type { RichTextPart } from '../../../i18n/text-part.ts'
import type { StepSpan, PlannedStep } from '../../../model/steps/step.ts'
import type { PlayedStory } from '../../../story/story.ts'
import type { UiViewState } from '../store/app-state.ts'
import type { StoryPosition } from '../story/story-position.ts'
import type { Name } from '../../../model/name.ts'

/** A stretch of a run with one caption and one view: a **motion**, which a still lacks, and then a **rest** at its end. */
export interface Step extends StepSpan {
  /** The run to load, or null for the one on screen. */
  readonly recording: Recording | null
  /** The view that the step opens. The reader may change it. */
  readonly view: Partial<UiViewState>
  /** The member that the step opens in the reader's choice of close-up. Null closes it. */
  readonly member?: Name | null
  /** Shown from the start of the motion. Empty for live narration. */
  readonly caption: readonly RichTextPart[]
  /** Shown during the rest. */
  readonly subcaption: readonly RichTextPart[]
  /** Whether playback holds at decisions and for motions inside a member. */
  readonly hasHolds: boolean
  /** The IDs of the activities that it replays. */
  readonly replayed?: ReadonlySet<number>
  /** The factor on the time that its beats take at the automatic speed. */
  readonly slowdown?: number
  /** Whether the motion lasts until its caption has been read, so that the next step can follow without a rest. */
  readonly isContinuous: boolean
  /** Whether it rests even with nothing left to read, because the next step does not show its result. */
  readonly restsOnResult?: boolean
  /** The indexes of the steps that Next and Back lead to, or null at either end. */
  readonly next: number | null
  readonly previous: number | null
  /** The index of the step that each answer or follow-up question leads to. */
  readonly choices: readonly number[]
  /** Whether playback waits for an answer here. */
  readonly isQuestion: boolean
}

/** A step of a story, with its place in it. */
export interface CompiledStoryStep extends Step {
  readonly position: StoryPosition
  /**
   * The consecutive steps that dots and sliders show along with this one: the story's own, or its what-if. `slot` is this
   * step's place among them, or for an answer that of its question.
   */
  readonly track: { readonly first: number; readonly count: number; readonly slot: number }
}

/** The steps to play, and what they belong to. With `isAutoplay`, each is followed by the next without a press. */
export type StepSequence = {
  readonly isAutoplay: boolean
  /** Set if the last step's rest passes too, because a slider shows it. */
  readonly restsAtEnd?: boolean
} & (
  | { readonly kind: 'story'; readonly steps: readonly CompiledStoryStep[]; readonly story: PlayedStory }
  /** The waits of a planned action, such as adding a member. Free play continues after them. */
  | { readonly kind: 'action'; readonly steps: readonly Step[]; readonly planned: readonly PlannedStep[] }
  /** One step that replays the row of *What happened* with this ID, at the automatic speed. */
  | {
      readonly kind: 'replay'
      readonly steps: readonly Step[]
      readonly row: number
      readonly speedAfter: PlaybackSpeed
    }
)

/** The things that the reader was pointing at, which a step's view clears. */
export const NOTHING_SELECTED = {
  logsEnd: null,
  stretch: null,
  line: null,
  selection: null,
  hover: null,
} as const

/** Completes steps that follow each other in a row. By default they play the run on screen as free play would. */
export function chainSteps(steps: readonly (StepSpan & Partial<Step>)[]): readonly Step[] {
  return steps.map((step, i) => ({
    recording: null,
    view: {},
    caption: [],
    subcaption: [],
    hasHolds: true,
    isContinuous: false,
    next: i + 1 < steps.length ? i + 1 : null,
    previous: i > 0 ? i - 1 : null,
    choices: [],
    isQuestion: false,
    ...step,
  }))
}

export function compileAction(planned: readonly PlannedStep[], lang: Lang): StepSequence {
  const steps = chainSteps(
    planned.map(({ caption, view, ...span }) => ({
      ...span,
      view: view === null ? {} : { ...NOTHING_SELECTED, stage: view },
      caption: caption === null ? [] : formatStepCaption(caption, lang),
      isContinuous: true,
    })),
  )
  return { kind: 'action', isAutoplay: true, steps, planned }
}
