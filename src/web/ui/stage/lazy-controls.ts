import { lazyComponent } from '../kit/lazy-component.tsx'

// These controls load the first time the user selects something on the stage.
export const ClientForm = lazyComponent(async () => (await import('./ClientForm.tsx')).ClientForm)
export const SelectionToolbar = lazyComponent(
  async () => (await import('./SelectionToolbar.tsx')).SelectionToolbar,
)
export const DockedSelectionToolbar = lazyComponent(
  async () => (await import('./SelectionToolbar.tsx')).DockedSelectionToolbar,
)
