import { later } from '../kit/later.tsx'

// These come when something on the stage is pressed for the first time.
export const ClientForm = later(async () => (await import('./ClientForm.tsx')).ClientForm)
export const ActionRow = later(async () => (await import('./ActionRow.tsx')).ActionRow)
export const DockedRow = later(async () => (await import('./ActionRow.tsx')).DockedRow)
