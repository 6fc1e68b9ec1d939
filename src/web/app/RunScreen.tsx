import { useState, type ReactNode } from 'react'

import { useApp, useStory } from '../session/session-context.tsx'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { useHold } from '../ui/kit/use-hold.ts'
import { LectureHallShell, useIsPresented } from './LectureHallShell.tsx'
import { Shell } from './Shell.tsx'
import { useOwn } from './use-own.ts'

const EmbedShell = lazyComponent(async () => (await import('./EmbedShell.tsx')).EmbedShell)
const DrillShell = lazyComponent(async () => (await import('./DrillShell.tsx')).DrillShell)
const BriefShell = lazyComponent(async () => (await import('./BriefShell.tsx')).BriefShell)

/** Lays out a page that shows a run. Presentation mode and embeds replace the normal layout, which is `children`. */
export function RunScreen({ children = <Shell /> }: { readonly children?: ReactNode }) {
  const [embed, isDrill] = useApp(({ view }) => [view.embed, view.drill !== null])
  const isPresented = useIsPresented()
  const begin = useBriefing(isPresented)
  if (isPresented) return <LectureHallShell />
  if (embed !== null) return <EmbedShell embed={embed} />
  if (begin !== null) return <BriefShell onBegin={begin} />
  return isDrill ? <DrillShell>{children}</DrillShell> : children
}

/** Holds playback while the user reads a received assignment. Returns the function that starts it, or null if none is waiting. */
function useBriefing(isPresented: boolean): (() => void) | null {
  const isReceived = useOwn() === 'received'
  const source = useStory(({ context }) => (context.resumes ? null : context.source))
  const [started, start] = useState<typeof source>(null)
  const isWaiting = !isPresented && isReceived && source !== null && source !== started
  useHold(isWaiting)
  return isWaiting ? () => start(source) : null
}
