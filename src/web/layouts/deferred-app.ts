/** The controls that only the app has. They are apart from `deferred.ts`, so that a figure does not load them. */
import { deferredComponent } from '../ui/kit/deferred-component.tsx'

export const CaptionArea = deferredComponent(
  async () => (await import('./regions/CaptionArea.tsx')).CaptionArea,
)
export const ClusterSummary = deferredComponent(
  async () => (await import('./regions/ClusterSummary.tsx')).ClusterSummary,
)
export const DropTarget = deferredComponent(async () => (await import('./regions/DropTarget.tsx')).DropTarget)
export const Header = deferredComponent(async () => (await import('./regions/Header.tsx')).Header)
export const HelpDialog = deferredComponent(async () => (await import('./regions/HelpDialog.tsx')).HelpDialog)
export const Column = deferredComponent(async () => (await import('./regions/Column.tsx')).Column)
export const Timeline = deferredComponent(async () => (await import('../ui/timeline/Timeline.tsx')).Timeline)
