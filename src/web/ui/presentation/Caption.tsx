import { plain } from '../../i18n/part.ts'
import { calmSentence } from '../../i18n/captions/calm.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useStillWorld } from '../../session/session-context.tsx'
import { BrokenSign } from '../kit/BrokenSign.tsx'
import { GUIDE } from '../kit/guide-texts.ts'
import { Parts } from '../kit/Parts.tsx'
import type { Narrated } from '../captions/use-sentence.ts'
import { StoryLine } from '../story/StoryLine.tsx'

/** What the run itself says, while no story does. */
export function Caption({ told }: { readonly told: Narrated }) {
  const t = useT(GUIDE)
  const world = useStillWorld()
  // How a cluster stands is told by majorities, and here none is needed.
  const isLawless = useApp(({ run }) => run.recording?.config.rulesOff.includes('majority-quorum') === true)
  if (told === null && isLawless) return <StoryLine>{t('watch')}</StoryLine>
  const parts = told?.parts ?? (world === null ? [] : calmSentence(world, t.lang))
  return (
    <StoryLine spoken={plain(parts)}>
      {told?.event.kind === 'violation' && <BrokenSign size={36} />}
      <Parts parts={parts} />
    </StoryLine>
  )
}
