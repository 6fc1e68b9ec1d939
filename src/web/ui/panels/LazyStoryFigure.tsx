import { lazyComponent } from '../kit/lazy-component.tsx'
import { PANEL_COMPONENTS } from './index.ts'
import type { StoryFigureProps } from './subject/StoryFigure.tsx'

const Body = lazyComponent(async () => (await import('./subject/StoryFigure.tsx')).StoryFigure)

/**
 * Lazy wrapper of the figure that a story selects with a `show` line. Its chunk loads with the first story that has
 * one.
 */
export function LazyStoryFigure(props: Omit<StoryFigureProps, 'panels'>) {
  return <Body {...props} panels={PANEL_COMPONENTS} />
}
