import { useT } from '../../../../web/ui/kit/use-t.ts'
import { useApp } from '../../../../web/session/session-context.tsx'
import { ViolationIcon } from '../../../../web/ui/kit/ViolationIcon.tsx'
import { RichText } from '../../../../web/ui/kit/RichText.tsx'
import type { FrameCaption } from '../../../../web/ui/captions/frame-caption.ts'
import { CaptionLine } from '../../../../web/ui/story/CaptionLine.tsx'

/** Caption in presentation mode that narrates the run itself when no story does. */
export function LiveCaption({ narration }: { readonly narration: FrameCaption }) {
  const t = useT('guide')
  // The idle caption talks about majorities, which would be wrong with the majority rule off.
  const isMajorityRuleOff = useApp(
    ({ run }) => run.recording?.config.rulesOff.includes('majority-quorum') === true,
  )
  if (narration.event === null && isMajorityRuleOff) return <CaptionLine>{t('watch')}</CaptionLine>
  return (
    <CaptionLine plainText={narration.text}>
      {narration.event?.kind === 'violation' && <ViolationIcon size={36} />}
      <RichText parts={narration.parts} />
    </CaptionLine>
  )
}
