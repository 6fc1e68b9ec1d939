import { lazyComponent } from '../../ui/kit/lazy-component.tsx'

export const LazyHelpDialog = lazyComponent(async () => (await import('./HelpDialog.tsx')).HelpDialog)
