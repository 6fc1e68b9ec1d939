import { useEffect, useState } from 'react'

import { useApp, useStory } from '../session/session-context.tsx'
import { besideOf, coverOf, isOpening } from '../session/machines/story-machine.ts'
import { later } from '../ui/kit/later.tsx'
import { ClientsOnly } from '../ui/stage/ClientsOnly.tsx'
import { Stage } from '../ui/stage/Stage.tsx'
import { drawOnPaper } from '../ui/stage/save-picture.ts'
import { useTimeUnseen } from '../ui/stage/use-time-unseen.ts'
import { StatusPanel } from './StatusPanel.tsx'
import { useIsCalm } from './story-signs.ts'

const UnderCalm = later(async () => (await import('../ui/story/UnderCalm.tsx')).UnderCalm)
const TwoPictures = later(async () => (await import('./TwoPictures.tsx')).TwoPictures)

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
  const isCalm = useIsCalm()
  return (
    <>
      {shown &&
        !isStrange &&
        (covered ? <ClientsOnly /> : beside === null ? <Stage /> : <TwoPictures beside={beside} />)}
      {shown && isCalm && <UnderCalm />}
      <StatusPanel />
    </>
  )
}
