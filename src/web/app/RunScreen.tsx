import { useState, type ReactNode } from 'react'

import { useApp, useStorySelector } from '../session/session-context.tsx'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { usePlaybackHold } from '../ui/kit/use-playback-hold.ts'
import { PresentationScreen, useIsPresenting } from './PresentationScreen.tsx'
import { useAuthoringMode } from './use-authoring-mode.ts'

/** Loads the normal layout, which an embed does without. On other pages, the boot script has already requested it. */
export const loadMainLayout = async () => (await import('./MainLayout.tsx')).MainLayout

const MainLayout = lazyComponent(loadMainLayout)
const EmbedShell = lazyComponent(async () => (await import('./EmbedScreen.tsx')).EmbedScreen)
const DrillShell = lazyComponent(async () => (await import('./DrillScreen.tsx')).DrillScreen)
const BriefShell = lazyComponent(
  async () => (await import('./AssignmentBriefScreen.tsx')).AssignmentBriefScreen,
)

/** Lays out a page that shows a run. Presentation mode and embeds replace the normal layout, which is `children`. */
export function RunScreen({ children = <MainLayout /> }: { readonly children?: ReactNode }) {
  const [embed, isDrill] = useApp(({ view }) => [view.embed, view.drill !== null])
  const isPresented = useIsPresenting()
  const begin = useBriefing(isPresented)
  if (isPresented) return <PresentationScreen />
  if (embed !== null) return <EmbedShell embed={embed} />
  if (begin !== null) return <BriefShell onBegin={begin} />
  return isDrill ? <DrillShell>{children}</DrillShell> : children
}

/** Holds playback while the user reads a received assignment. Returns the function that starts it, or null if none is waiting. */
function useBriefing(isPresented: boolean): (() => void) | null {
  const isReceived = useAuthoringMode() === 'received'
  const source = useStorySelector(({ context }) => (context.resumes ? null : context.source))
  const [started, start] = useState<typeof source>(null)
  const isWaiting = !isPresented && isReceived && source !== null && source !== started
  usePlaybackHold(isWaiting)
  return isWaiting ? () => start(source) : null
}
