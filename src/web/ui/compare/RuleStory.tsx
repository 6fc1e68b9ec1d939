import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import { AGAIN } from '../kit/compare-texts.ts'
import controls from '../kit/controls.module.css'

/** In most runs a rule makes no difference: this opens the story of one in which it does. */
export function RuleStory({
  with: kept,
  without,
}: {
  readonly with: ClusterConfig
  readonly without: ClusterConfig
}) {
  const t = useT(AGAIN)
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
