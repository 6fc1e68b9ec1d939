import { partsToPlainText } from '../../../../web/i18n/text-part.ts'
import { formatIdleCaption } from '../../../../web/i18n/captions/idle.ts'
import { useT } from '../../../../web/i18n/use-t.ts'
import { useApp, useWorldWithoutTimers } from '../../../../web/session/session-context.tsx'
import { ViolationIcon } from '../../../../web/ui/kit/ViolationIcon.tsx'
import { RichText } from '../../../../web/ui/kit/RichText.tsx'
import type { CurrentEventCaption } from '../../../../web/ui/captions/use-caption.ts'
import { CaptionLine } from '../../../../web/ui/story/CaptionLine.tsx'

/** Caption in presentation mode that narrates the run itself when no story does. */
export function LiveCaption({ narration }: { readonly narration: CurrentEventCaption }) {
  const t = useT('guide')
  const world = useWorldWithoutTimers()
  // The idle caption talks about majorities, which would be wrong with the majority rule off.
  const isMajorityRuleOff = useApp(
    ({ run }) => run.recording?.config.rulesOff.includes('majority-quorum') === true,
  )
  if (narration === null && isMajorityRuleOff) return <CaptionLine>{t('watch')}</CaptionLine>
  const parts = narration?.parts ?? (world === null ? [] : formatIdleCaption(world, t.lang))
  return (
    <CaptionLine plainText={partsToPlainText(parts)}>
      {narration?.event.kind === 'violation' && <ViolationIcon size={36} />}
      <RichText parts={parts} />
    </CaptionLine>
  )
}
