import { lazyComponent } from '../kit/lazy-component.tsx'

/** Renders a story's side view, loading its code and its controls on first use. */
export const LazyStoryFigure = lazyComponent(async () => (await import('./StoryFigure.tsx')).StoryFigure)
