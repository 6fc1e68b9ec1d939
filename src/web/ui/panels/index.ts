import type { ComponentType } from 'react'

import type { LensId } from '../../session/store/lenses.ts'
import { lazyComponent } from '../kit/lazy-component.tsx'

/** What each lens of `session/store/lenses.ts` shows. Each comes when it is first opened. */
export const LENS_BODIES: Readonly<Record<LensId, ComponentType>> = {
  guide: lazyComponent(async () => (await import('./guide/GuideLens.tsx')).GuideLens),
  log: lazyComponent(async () => (await import('./log/LogLens.tsx')).LogLens),
  disk: lazyComponent(async () => (await import('./disk/DiskLens.tsx')).DiskLens),
  keys: lazyComponent(async () => (await import('./keys/KeysLens.tsx')).KeysLens),
  members: lazyComponent(async () => (await import('./members/MembersLens.tsx')).MembersLens),
  console: lazyComponent(async () => (await import('./console/ConsoleLens.tsx')).ConsoleLens),
  metrics: lazyComponent(async () => (await import('./metrics/MetricsLens.tsx')).MetricsLens),
  inspect: lazyComponent(async () => (await import('./inspect/InspectLens.tsx')).InspectLens),
}
