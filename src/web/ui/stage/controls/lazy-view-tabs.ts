import { lazyComponent } from '../../kit/lazy-component.tsx'

/** Replaces `ViewTabs.tsx` in the bundle of `embed.html`. Few figures have tabs, and their menu library is 30 kB. */
export const ViewTabs = lazyComponent(async () => (await import('./ViewTabs.tsx')).ViewTabs)
