import { lazyComponent } from '../kit/lazy-component.tsx'

export const LazyExportDialog = lazyComponent(async () => (await import('./ExportDialog.tsx')).ExportDialog)
