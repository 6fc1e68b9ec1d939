import { lazyComponent } from '../ui/kit/lazy-component.tsx'

export const Tape = lazyComponent(async () => (await import('../ui/timeline/Tape.tsx')).Tape)
