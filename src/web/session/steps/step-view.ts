import type { StepView } from '../../../model/steps/step.ts'
import type { UiViewState } from '../store/app-state.ts'
import type { ActiveStep } from './step-machine.ts'
import type { Emphasis } from '../../../model/frames/emphasis.ts'

/** Returns the view state that displays one of the stage's views. */
export function stepViewToViewState(view: StepView): Partial<UiViewState> {
  const cleared = { logsEnd: null, stretch: null, half: null, line: null, selection: null, hover: null }
  return 'inside' in view
    ? { ...cleared, stage: 'cluster', inside: view.inside, focus: view.focus, storyKey: view.key ?? null }
    : { ...cleared, stage: view.stage, inside: null, focus: null, storyKey: null }
}

/** Returns the view state for a step of a demo or an action. */
export function stepToViewState({ sequence, step: { view } }: ActiveStep): Partial<UiViewState> {
  const demo = sequence.kind === 'demo' ? sequence.id : null
  return {
    ...(view && stepViewToViewState(view)),
    demo,
    emphasis: demo && spotlightOf(view),
  }
}

/** Returns the emphasis of a demo's step. */
export function spotlightOf(view: StepView | null): Partial<Emphasis> {
  const { parts = [], messages = null, entry, subject, upcomingRevisions, preview } = view ?? {}
  return {
    mode: 'spotlight',
    parts,
    messages,
    ...(entry && { entry }),
    ...(subject && { subject }),
    ...(upcomingRevisions && { upcomingRevisions }),
    ...(preview && { preview }),
  }
}
