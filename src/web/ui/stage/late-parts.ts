import { lazyComponent } from '../kit/lazy-component.tsx'

// These come when something on the stage is pressed for the first time.
export const ClientForm = lazyComponent(async () => (await import('./ClientForm.tsx')).ClientForm)
export const ActionRow = lazyComponent(async () => (await import('./ActionRow.tsx')).ActionRow)
export const DockedRow = lazyComponent(async () => (await import('./ActionRow.tsx')).DockedRow)
