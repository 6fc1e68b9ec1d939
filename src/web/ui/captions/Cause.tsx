import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import { recordingWith } from '../../../model/recording/setting-change.ts'
import { endOf } from '../../../model/position.ts'
import controls from '../kit/controls.module.css'
import styles from './Narration.module.css'

const EVERY_RULE = { key: 'rulesOff', value: '' } as const

/** Of a broken promise: back to where the missing rule first made a difference, and the same run with it. */
export function Cause() {
  const t = useT()
  const session = useSession()
  const isMissing = useApp(
    ({ run, view }) => view.embed === null && run.recording?.config.rulesOff.length !== 0,
  )
  if (!isMissing) return null
  const rewind = async (): Promise<void> => {
    session.say('news', t((await toCause(session)) ? 'why.causeHere' : 'why.noCause'))
  }
  return (
    <p className={styles.note}>
      <button type="button" className={controls.link} onClick={() => void rewind()}>
        {t('why.toCause')}
      </button>{' '}
      ·{' '}
      <button type="button" className={controls.link} onClick={() => session.compare(EVERY_RULE)}>
        {t('why.ruleOn')}
      </button>
    </p>
  )
}

/** Pauses where the run first went otherwise than with every rule on; false when it nowhere did. */
export async function toCause(session: Session): Promise<boolean> {
  const a = session.recording()
  const lawful = recordingWith(a, EVERY_RULE)
  if (!lawful.ok) return false
  const view = await session.askGuide({
    about: 'two-runs',
    a,
    b: lawful.value,
    until: session.playhead(),
  })
  const parting = view?.runs.parting ?? null
  if (parting === null) return false
  session.pause()
  await session.seek(endOf(parting.at))
  return true
}
