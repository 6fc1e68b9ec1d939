import { lazyComponent } from '../ui/kit/lazy-component.tsx'

/** Loaded when somebody asks for it. */
export const HelpDialog = lazyComponent(async () => (await import('./HelpDialog.tsx')).HelpDialog)
