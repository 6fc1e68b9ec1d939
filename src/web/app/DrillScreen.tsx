import { useEffect, useState, type ReactNode } from 'react'

import { useT } from '../i18n/use-t.ts'
import { useSession, useStorySelector } from '../session/session-context.tsx'
import { IncidentReport } from '../ui/drill/IncidentReport.tsx'
import { getDrill, type FinishedDrill } from '../ui/drill/drill.ts'
import { OnCallLayout } from '../ui/drill/OnCallLayout.tsx'
import { useIncidentReplay } from '../ui/drill/use-incident-replay.ts'
import { TaskPanelContext } from '../ui/kit/task-panel-context.ts'
import { Header } from './Header.tsx'
import { LazyHelpDialog } from './lazy-help-dialog.ts'
import { Notices } from './Notices.tsx'

/** Shows the on-call screen during a drill, and `children` (the normal layout) once the cluster is revealed. */
export function DrillScreen({ children }: { readonly children: ReactNode }) {
  const session = useSession()
  const [help, setHelp] = useState(false)
  const now = useStorySelector((state) => state)
  const { revealedAt, solved, captionValues, problem } = now.context
  const drill = getDrill(now.context)
  const isActive = now.hasTag('attempting')
  // An incident plays in real time.
  useEffect(() => {
    if (!isActive) return
    session.play(1)
    return () => {
      session.pause()
      session.setSpeed('director')
    }
  }, [session, isActive])
  if (drill !== null && revealedAt !== null)
    return (
      <RevealedDrill incident={{ drill, revealedAt, isSolved: solved !== null, facts: captionValues }}>
        {children}
      </RevealedDrill>
    )
  return (
    <>
      <OnCallLayout drill={isActive ? drill : null} problem={problem}>
        <Header onHelp={() => setHelp(true)} />
        <Notices />
      </OnCallLayout>
      {help && <LazyHelpDialog onClose={() => setHelp(false)} />}
    </>
  )
}

/** Renders the normal layout with the incident report as its first tab. */
function RevealedDrill({
  incident,
  children,
}: {
  readonly incident: FinishedDrill
  readonly children: ReactNode
}) {
  const t = useT()
  const replay = useIncidentReplay(incident)
  const body = <IncidentReport incident={incident} onReplay={replay} />
  return <TaskPanelContext value={{ title: t('panel.report'), body }}>{children}</TaskPanelContext>
}
