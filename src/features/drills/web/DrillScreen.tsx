import { useEffect, useState, type ReactNode, use } from 'react'

import { useT } from '../../../web/i18n/use-t.ts'
import { useSession, useStorySelector } from '../../../web/session/session-context.tsx'
import { IncidentReport } from './IncidentReport.tsx'
import { getDrill, type FinishedDrill } from './drill.ts'
import { OnCallLayout } from './OnCallLayout.tsx'
import { useIncidentReplay } from './use-incident-replay.ts'
import { TaskPanelContext } from '../../../web/ui/kit/task-panel-context.ts'
import { Header } from '../../../web/app/Header.tsx'
import { LazyHelpDialog } from '../../../web/app/lazy-help-dialog.ts'
import { Notices } from '../../../web/app/Notices.tsx'
import { drillTexts } from '../i18n/drill-texts.ts'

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
      session.chooseSpeed('auto')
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
  const t = useT(drillTexts)
  // The panel of an assignment takes precedence.
  const inherited = use(TaskPanelContext)
  const replay = useIncidentReplay(incident)
  const body = <IncidentReport incident={incident} onReplay={replay} />
  return <TaskPanelContext value={inherited ?? { title: t('reportTab'), body }}>{children}</TaskPanelContext>
}
