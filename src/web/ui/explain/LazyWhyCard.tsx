import { lazyComponent } from '../kit/lazy-component.tsx'

/** Lazy wrapper of the why-card. Its texts are a separate chunk, loaded when the user first asks for an explanation. */
export const LazyWhyCard = lazyComponent(async () => (await import('./WhyCard.tsx')).WhyCard)
