import { lazyComponent } from '../ui/kit/lazy-component.tsx'

export const LazyTimeline = lazyComponent(async () => (await import('../ui/timeline/Timeline.tsx')).Timeline)
