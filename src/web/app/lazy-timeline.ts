import { lazyComponent } from '../ui/kit/lazy-component.tsx'

export const Timeline = lazyComponent(async () => (await import('../ui/timeline/Timeline.tsx')).Timeline)
