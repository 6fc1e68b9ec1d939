import { useApp, useCapabilities } from '../session/session-context.tsx'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { FeatureSlot } from '../ui/shared/FeatureSlot.tsx'
import { listFeatures, listSlotComponents } from '../session/pages/features.ts'
import { PHONE_MEDIA_QUERY } from '../ui/kit/breakpoints.ts'
import { useMediaQuery } from '../ui/kit/use-media.ts'
import { MainLayout } from './MainLayout.tsx'

const EmbedShell = lazyComponent(async () => (await import('./EmbedScreen.tsx')).EmbedScreen)

/** Lays out a page that shows a run. Presentation mode and embeds replace the normal layout. */
export function RunScreen() {
  const { hasControlBar } = useCapabilities()
  if (useIsPresenting()) return <FeatureSlot name="presentation" />
  if (hasControlBar) return <EmbedShell />
  return listFeatures().reduceRight(
    (inner, { LayoutWrapper }) =>
      LayoutWrapper === undefined ? inner : <LayoutWrapper>{inner}</LayoutWrapper>,
    <MainLayout />,
  )
}

/**
 * Returns whether presentation mode is active. Always false on phones and after the simulation has halted or failed.
 */
function useIsPresenting(): boolean {
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const { isProjected } = useCapabilities()
  const isRunning = useApp(({ status }) => status.kind !== 'halted' && status.kind !== 'failed')
  return isProjected && isRunning && !phone && listSlotComponents('presentation').length > 0
}
