import { sideViewToViewState } from '../../session/store/side-view-state.ts'
import { lazyComponent } from '../kit/lazy-component.tsx'
import type { StoryFigureProps } from './subject/StoryFigure.tsx'
import { PANEL_COMPONENTS } from './index.ts'

const StoryFigure = lazyComponent(async () => (await import('./subject/StoryFigure.tsx')).StoryFigure)
const FailoverTimePlot = lazyComponent(
  async () => (await import('../new-cluster/FailoverDistribution.tsx')).FailoverTimePlot,
)

/** Renders a story's side view, loading its code on first use. */
export function LazyStoryFigure(props: Omit<StoryFigureProps, 'Panel'>) {
  const { shown } = props
  const Panel = shown.view === 'runs' ? FailoverTimePlot : PANEL_COMPONENTS[sideViewToViewState(shown).panel]
  return <StoryFigure {...props} Panel={Panel} />
}
