import type { StepView } from '../../../model/steps/step.ts'
import type { UiViewState } from '../store/app-state.ts'

/** Returns the view state that displays a step. */
export function stepViewToViewState(view: StepView): Partial<UiViewState> {
  const cleared = { logsEnd: null, stretch: null, half: null, line: null, selection: null, hover: null }
  return 'inside' in view
    ? { ...cleared, stage: 'cluster', inside: view.inside, focus: view.focus, storyKey: view.key ?? null }
    : { ...cleared, stage: view.stage, inside: null, focus: null, storyKey: null }
}
