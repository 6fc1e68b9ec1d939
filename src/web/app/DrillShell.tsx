import { useEffect, useState, type ReactNode } from 'react'

import { useSession, useStory } from '../session/session-context.tsx'
import { Afterwards } from '../ui/drill/Afterwards.tsx'
import { drillOf, type Lifted } from '../ui/drill/drill.ts'
import { OnCall } from '../ui/drill/OnCall.tsx'
import { useReplay } from '../ui/drill/use-replay.ts'
import { GuideFront } from '../ui/kit/guide-front.ts'
import { Header } from './Header.tsx'
import { HelpDialog } from './help.ts'
import { Notices } from './Notices.tsx'

/** The page on call. `children`: the page without a cover. */
export function DrillShell({ children }: { readonly children: ReactNode }) {
  const session = useSession()
  const [help, setHelp] = useState(false)
  const now = useStory((state) => state)
  const { lifted, solved, facts, problem } = now.context
  const drill = drillOf(now.context)
  const isRinging = now.hasTag('tried')
  // A night goes by the clock.
  useEffect(() => {
    if (!isRinging) return
    session.play(1)
    return () => {
      session.pause()
      session.setSpeed('director')
    }
  }, [session, isRinging])
  if (drill !== null && lifted !== null)
    return <Uncovered night={{ drill, lifted, isOver: solved !== null, facts }}>{children}</Uncovered>
  return (
    <>
      <OnCall drill={isRinging ? drill : null} problem={problem}>
        <Header onHelp={() => setHelp(true)} />
        <Notices />
      </OnCall>
      {help && <HelpDialog onClose={() => setHelp(false)} />}
    </>
  )
}

/** The whole page, with the report in the guide's place. */
function Uncovered({ night, children }: { readonly night: Lifted; readonly children: ReactNode }) {
  const replay = useReplay(night)
  return <GuideFront value={<Afterwards night={night} onReplay={replay} />}>{children}</GuideFront>
}
