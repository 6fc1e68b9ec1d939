import { lazyComponent } from '../kit/lazy-component.tsx'

export const LazyOpenFilesDialog = lazyComponent(
  async () => (await import('./OpenFilesDialog.tsx')).OpenFilesDialog,
)
