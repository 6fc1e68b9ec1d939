import { lazyComponent } from './lazy-component.tsx'

/** Lazy, because an embed otherwise needs no popover library. */
export const LazyGlossaryCard = lazyComponent(async () => (await import('./GlossaryCard.tsx')).GlossaryCard)
