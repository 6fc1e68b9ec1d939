import type { ReactNode } from 'react'

import { lazyComponent } from '../../web/ui/kit/lazy-component.tsx'
import { useApp } from '../../web/session/session-context.tsx'
import type { WebFeature } from '../../web/session/features.ts'

const DrillScreen = lazyComponent(async () => (await import('./web/DrillScreen.tsx')).DrillScreen)

function LayoutWrapper({ children }: { readonly children: ReactNode }) {
  return useApp(({ view }) => view.drill !== null) ? <DrillScreen>{children}</DrillScreen> : children
}

export const drills: WebFeature = {
  LayoutWrapper,
  panels: {
    metrics: lazyComponent(async () => (await import('./web/metrics/MetricsPanel.tsx')).MetricsPanel),
  },
  slots: {
    'drill-title': lazyComponent(async () => (await import('./web/DrillTitle.tsx')).DrillTitle),
    'drill-cover': lazyComponent(
      async () => (await import('./web/DrillStagePlaceholder.tsx')).DrillStagePlaceholder,
    ),
  },
}
