import { useEffect, useState } from 'react'

import { useApp, useStory } from '../session/session-context.tsx'
import { besideOf, coverOf, isOpening } from '../session/machines/story-machine.ts'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { ClientsOnly } from '../ui/stage/ClientsOnly.tsx'
import { Stage } from '../ui/stage/Stage.tsx'
import { drawOnPaper } from '../ui/stage/save-picture.ts'
import { useTimeUnseen } from '../ui/stage/use-time-unseen.ts'
import { Poster } from './Poster.tsx'
import { StatusPanel } from './StatusPanel.tsx'
import { useIsCalm } from './story-signs.ts'

const UnderCalm = lazyComponent(async () => (await import('./UnderCalm.tsx')).UnderCalm)
const TwoPictures = lazyComponent(async () => (await import('./TwoPictures.tsx')).TwoPictures)

/** The stage as soon as there is a moment to show, and what is wrong or not yet there. */
export function StageBody() {
  useEffect(drawOnPaper, [])
  // Somebody's page opens on the moment that its author chose, and shows none before it.
  const opens = useStory(isOpening)
  const [came, setCame] = useState(false)
  if (!opens && !came) setCame(true)
  const shown = useApp(({ moment, view }) => moment !== null && (came || view.embed === null))
  // Whatever ran before a story is none of its business.
  const isStrange = useStory(
    (now) =>
      isOpening(now) && now.context.said === null && now.context.story?.task == null && !now.context.resumes,
  )
  const covered = useStory(coverOf) === 'picture'
  useTimeUnseen(covered)
  const beside = useStory(besideOf)
  const isFramed = useApp(({ view }) => view.embed !== null)
  const isCalm = useIsCalm()
  return (
    <>
      {shown &&
        !isStrange &&
        (covered ? <ClientsOnly /> : beside === null ? <Stage /> : <TwoPictures beside={beside} />)}
      {isStrange && !isFramed && <Poster />}
      {shown && isCalm && <UnderCalm />}
      <StatusPanel />
    </>
  )
}
