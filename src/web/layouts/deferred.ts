/** The controls around the stage that the app and a figure share. They load while the picture starts to move. */
import { deferredComponent } from '../ui/kit/deferred-component.tsx'

export const ActionBar = deferredComponent(
  async () => (await import('../ui/actions/ActionBar.tsx')).ActionBar,
)
export const CaptionBar = deferredComponent(
  async () => (await import('../ui/captions/CaptionBar.tsx')).CaptionBar,
)
export const WhyCard = deferredComponent(async () => (await import('../ui/explain/WhyCard.tsx')).WhyCard)
export const SimpleLayoutFooter = deferredComponent(
  async () => (await import('./regions/SimpleLayoutFooter.tsx')).SimpleLayoutFooter,
)
export const PanelTabs = deferredComponent(async () => (await import('../ui/panels/PanelTabs.tsx')).PanelTabs)
