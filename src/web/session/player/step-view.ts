import type { StepView } from '../../../model/steps/step.ts'
import type { UiViewState } from '../store/app-state.ts'
import type { ActiveStep } from './step-machine.ts'

/** Returns the view state that displays one of the stage's views. */
export function stepViewToViewState(view: StepView): Partial<UiViewState> {
  const cleared = { logsEnd: null, stretch: null, half: null, line: null, selection: null, hover: null }
  return 'inside' in view
    ? { ...cleared, stage: 'cluster', inside: view.inside, focus: view.focus, storyKey: view.key ?? null }
    : { ...cleared, stage: view.stage, inside: null, focus: null, storyKey: null }
}

/** Returns the view state for a step of a demo, the tour or an action. */
export function stepToViewState({ sequence, step: { view, detail } }: ActiveStep): Partial<UiViewState> {
  const id = sequence.kind === 'demo' ? sequence.id : sequence.kind === 'tour' ? 'tour' : null
  const messages = view?.messages ?? null
  const entry = view !== null && 'inside' in view ? view.entry : undefined
  const { subject, preview } = view !== null && 'stage' in view ? view : {}
  return {
    ...(view && stepViewToViewState(view)),
    ...(detail && { detail }),
    demo: id && {
      id,
      messages,
      ...(entry && { entry }),
      ...(subject && { subject }),
      ...(preview && { preview }),
    },
  }
}
