import { Crown, Play } from 'lucide-react'
import { useState } from 'react'

import { clusterWords } from '../../../i18n/pasted-words.ts'
import { titleOf, useGuide } from '../../../i18n/story-texts.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { calledOf, clusterOf, type Pasted, type PastedSaying } from '../../../../model/diagnose/reading.ts'
import { type Rehearsal, rehearsalOf } from '../../../../model/diagnose/rehearsal.ts'
import { SAYINGS } from '../../../../model/diagnose/sayings.ts'
import controls from '../../kit/controls.module.css'
import { type Pip, QuorumBar } from '../../kit/QuorumBar.tsx'
import { Head } from './Head.tsx'
import type { InspectSession } from './inspector.ts'
import { pastedTexts } from './inspect-texts.ts'
import lens from './InspectLens.module.css'
import styles from './PastedWords.module.css'
import { Commands } from './Advised.tsx'

/** What somebody pasted: the members as far as they are told, then each line that is known, what it means and what to do next. */
export function PastedWords({
  inspector,
  reading,
}: {
  readonly inspector: InspectSession
  readonly reading: Pasted
}) {
  const t = useT(pastedTexts)
  const [first, ...more] = clusterWords(reading, t)
  const rehearsal = rehearsalOf(reading)
  return (
    <>
      <Head inspector={inspector} note={t('pasteStays')} />
      <div className={lens.page} tabIndex={0}>
        {first !== undefined && (
          <article className={styles.cluster}>
            <h2 className={lens.verdict}>{first}</h2>
            {more.map((sentence) => (
              <p key={sentence}>{sentence}</p>
            ))}
            <Members reading={reading} label={first} />
            {rehearsal !== null && <Rehearse rehearsal={rehearsal} />}
          </article>
        )}
        {reading.sayings.map((saying) => (
          <Saying key={saying.id} saying={saying} />
        ))}
      </div>
    </>
  )
}

function Members({ reading, label }: { readonly reading: Pasted; readonly label: string }) {
  const t = useT(pastedTexts)
  const { members } = reading
  const { behind, quorum, leader } = clusterOf(reading)
  const term = Math.max(0, ...members.map((member) => member.term ?? 0))
  const pips = members.flatMap((member, i): Pip[] => {
    if (member.learner) return []
    const state = member.answers === false ? 'down' : (behind[i] ?? 0) > 0 ? 'stored' : 'acked'
    return [{ name: calledOf(member), state }]
  })
  return (
    <>
      {members.length <= 9 && <QuorumBar pips={pips} quorum={quorum} term={term} label={label} />}
      <ul className={styles.members}>
        {members.map((member, i) => {
          const { answers, learner, version, name, endpoint } = member
          const late = behind[i] ?? null
          const silent = endpoint === null && name === null ? t('notStarted') : t('silent')
          return (
            <li key={`${member.id} ${endpoint}`} data-silent={answers === false || undefined}>
              <strong>{calledOf(member)}</strong>
              <code>{name === null ? member.id : endpoint}</code>
              <span>{version}</span>
              <span>
                {member === leader && (
                  <>
                    <Crown size={16} aria-hidden /> {t('leader')}
                  </>
                )}
                {learner && t('learner')}
                {answers === false
                  ? silent
                  : member === leader || late === null
                    ? ''
                    : ` ${t('behind', { n: late })}`}
              </span>
            </li>
          )
        })}
      </ul>
    </>
  )
}

function Rehearse({ rehearsal }: { readonly rehearsal: Rehearsal }) {
  const t = useT(pastedTexts)
  const session = useSession()
  const epoch = useApp(({ run }) => run.epoch)
  const [begun, setBegun] = useState<number | null>(null)
  const begin = async (): Promise<void> => {
    await session.load(rehearsal.recording, rehearsal.at, { isPasted: true })
    setBegun(session.store.getState().run.epoch)
  }
  return (
    <>
      <button type="button" className={`${controls.button} ${controls.solid}`} onClick={() => void begin()}>
        <Play size={16} aria-hidden /> {t('rehearse')}
      </button>
      <div role="status">{begun === epoch && <p className={lens.rehearsed}>{t('rehearsed')}</p>}</div>
    </>
  )
}

function Saying({ saying: { id, line, times } }: { readonly saying: PastedSaying }) {
  const t = useT(pastedTexts)
  const session = useSession()
  const guide = useGuide(t.lang)
  const { scene, next } = SAYINGS[id]
  return (
    <section className={styles.saying}>
      <h3>{t(`says-${id}`)}</h3>
      <p>
        <code>{line}</code> {times > 1 && t('times', { n: times })}
      </p>
      {scene !== null && guide !== null && (
        <p>
          {t('watch')}{' '}
          <button
            type="button"
            className={controls.link}
            onClick={() => session.openStory({ kind: 'scene', id: scene })}
          >
            {titleOf({ kind: 'scene', id: scene }, guide)}
          </button>
        </p>
      )}
      <Commands text={next.join('\n')} />
    </section>
  )
}
