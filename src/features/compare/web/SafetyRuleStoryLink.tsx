import { useT } from '../../../web/i18n/use-t.ts'
import { useSession } from '../../../web/session/session-context.tsx'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { compareTexts } from '../i18n/compare-texts.ts'

/** Links to a story in which the disabled safety rule matters, since in most runs it makes no difference. */
export function SafetyRuleStoryLink({
  with: kept,
  without,
}: {
  readonly with: ClusterConfig
  readonly without: ClusterConfig
}) {
  const t = useT(compareTexts)
  const session = useSession()
  const rule = without.rulesOff.find((one) => !kept.rulesOff.includes(one))
  if (rule === undefined) return null
  const play = (): void => {
    session.openStory({ kind: 'scene', id: `rule-${rule}` })
  }
  return (
    <p>
      {t('needsStory')}{' '}
      <button type="button" className={controls.link} onClick={play}>
        {t('playStory')}
      </button>
    </p>
  )
}
