import { later } from '../kit/later.tsx'

/** It comes when a client is pressed for the first time. */
export const ClientForm = later(async () => (await import('./ClientForm.tsx')).ClientForm)
