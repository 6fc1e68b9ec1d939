import { lazyComponent } from '../kit/lazy-component.tsx'

/** The card that answers *why?*. Its words are a script of their own, which comes with the first question. */
export const WhyCard = lazyComponent(async () => (await import('./WhyCard.tsx')).WhyCard)
