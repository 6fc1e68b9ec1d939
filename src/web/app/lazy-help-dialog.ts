import { lazyComponent } from '../ui/kit/lazy-component.tsx'

export const HelpDialog = lazyComponent(async () => (await import('./HelpDialog.tsx')).HelpDialog)
