import { sideViewToViewState } from '../../session/store/side-view-state.ts'
import { lazyComponent } from '../kit/lazy-component.tsx'
import type { StoryFigureProps } from './StoryFigure.tsx'
import { PANEL_COMPONENTS } from './index.ts'

const StoryFigure = lazyComponent(async () => (await import('./StoryFigure.tsx')).StoryFigure)

/** Renders a story's side view, loading its code on first use. */
export function LazyStoryFigure(props: Omit<StoryFigureProps, 'Panel'>) {
  const Panel = PANEL_COMPONENTS[sideViewToViewState(props.shown).panel]
  return <StoryFigure {...props} Panel={Panel} />
}
