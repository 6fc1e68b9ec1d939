import type { ComponentType } from 'react'

import type { EditorId } from '../../session/route.ts'
import { lazyComponent } from '../kit/lazy-component.tsx'
import type { StripPlace } from './Frame.tsx'

/** What stands beside the picture, and under it. Each pair comes when it is first wanted. */
const SCREENS: Readonly<
  Record<EditorId | 'received', readonly [panel: ComponentType, strip: ComponentType<StripPlace>]>
> = {
  assignment: [
    lazyComponent(async () => (await import('./MakeTask.tsx')).TaskPanel),
    lazyComponent(async () => (await import('./MakeTask.tsx')).TaskStrip),
  ],
  captions: [
    lazyComponent(async () => (await import('./Captions.tsx')).CaptionsPanel),
    lazyComponent(async () => (await import('./Captions.tsx')).CaptionsStrip),
  ],
  script: [
    lazyComponent(async () => (await import('./Script.tsx')).ScriptPanel),
    lazyComponent(async () => (await import('./Script.tsx')).ScriptStrip),
  ],
  grades: [
    lazyComponent(async () => (await import('./Grades.tsx')).GradesPanel),
    lazyComponent(async () => (await import('./Grades.tsx')).GradesStrip),
  ],
  received: [
    lazyComponent(async () => (await import('./Received.tsx')).ReceivedPanel),
    lazyComponent(async () => (await import('./Received.tsx')).ReceivedStrip),
  ],
}

export const Brief = lazyComponent(async () => (await import('./Received.tsx')).Brief)
export const BriefStrip = lazyComponent(async () => (await import('./Received.tsx')).BriefStrip)

export function OwnPanel({ own }: { readonly own: keyof typeof SCREENS }) {
  const [Panel] = SCREENS[own]
  return <Panel />
}

export function OwnStrip({ own, ...place }: StripPlace & { readonly own: keyof typeof SCREENS }) {
  const [, Strip] = SCREENS[own]
  return own === 'received' ? <Strip {...place} /> : place.around(<Strip {...place} />)
}
