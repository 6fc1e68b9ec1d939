import { Crown, Play } from 'lucide-react'
import { useState } from 'react'

import { describeDiagnosedCluster } from '../../../i18n/diagnosis-summary.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import {
  diagnosedMemberName,
  summarizeDiagnosedCluster,
  type PastedTextDiagnosis,
  type KnownErrorMatch,
} from '../../../../model/diagnose/diagnosis.ts'
import {
  type ClusterReproduction,
  reproduceDiagnosedCluster,
} from '../../../../model/diagnose/reproduction.ts'
import type { AdviceContext } from '../../../../model/advice/advice.ts'
import { adviceContextOf, adviceForKnownError } from '../../../../model/advice/known-error-advice.ts'
import { KNOWN_ERRORS } from '../../../../model/diagnose/known-errors.ts'
import type { ServerLogReport } from '../../../../model/server-logs/log-report.ts'
import controls from '../../kit/controls.module.css'
import { type QuorumBarVoter, QuorumBar } from '../../kit/QuorumBar.tsx'
import { useLogViewTexts } from './log-view-texts.ts'
import { ServerLogDiagnosis } from './ServerLogDiagnosis.tsx'
import { StoryLink } from './StoryLink.tsx'
import panel from './InspectPanel.module.css'
import styles from './TextReport.module.css'
import { AdviceSteps, CopyableShellCommands } from './AdviceSection.tsx'

/** A log this short that shows no cause is a question about its lines, so they are explained one by one. */
const MAX_EXPLAINED_LINES = 2

/**
 * Shows what a text says: the diagnosis of its server logs or else its known errors, and the members that its etcdctl
 * output reports.
 */
export function TextReport({
  logs,
  diagnosis,
}: {
  readonly logs: ServerLogReport | null
  readonly diagnosis: PastedTextDiagnosis | null
}) {
  const knownErrors = diagnosis?.knownErrors ?? []
  const cluster = diagnosis !== null && <ClusterSummary diagnosis={diagnosis} />
  const explainsLines =
    logs === null || (knownErrors.length > 0 && logs.lines <= MAX_EXPLAINED_LINES && !hasCause(logs))
  if (!explainsLines)
    return (
      <ServerLogDiagnosis report={logs}>
        {diagnosis !== null && <RepairAdvice diagnosis={diagnosis} />}
        {cluster}
      </ServerLogDiagnosis>
    )
  return (
    <>
      {cluster}
      {diagnosis?.knownErrors.map((knownError) => (
        <KnownErrorSection key={knownError.id} knownError={knownError} context={adviceContextOf(diagnosis)} />
      ))}
    </>
  )
}

/** Shows the recovery steps for the errors in a log that need repair, such as a torn WAL record or a full quota. */
function RepairAdvice({ diagnosis }: { readonly diagnosis: PastedTextDiagnosis }) {
  const t = useT('diagnosis')
  const texts = useLogViewTexts()
  const repairs = diagnosis.knownErrors
    .map(({ id }) => ({ id, steps: adviceForKnownError(id, adviceContextOf(diagnosis)) }))
    .filter(({ steps }) => steps.length > 0)
  if (repairs.length === 0) return null
  return (
    <section aria-label={texts.recover}>
      <h3>{texts.recover}</h3>
      {repairs.map(({ id, steps }) => (
        <div key={id}>
          <p>{t(`says-${id}`)}</p>
          <AdviceSteps steps={steps} />
        </div>
      ))}
    </section>
  )
}

function ClusterSummary({ diagnosis }: { readonly diagnosis: PastedTextDiagnosis }) {
  const t = useT('diagnosis')
  const [first, ...more] = describeDiagnosedCluster(diagnosis, t)
  if (first === undefined) return null
  const reproduction = reproduceDiagnosedCluster(diagnosis)
  return (
    <article className={styles.cluster}>
      <h2 className={panel.verdict}>{first}</h2>
      {more.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      <Members diagnosis={diagnosis} label={first} />
      {reproduction !== null && <ReproduceButton reproduction={reproduction} />}
    </article>
  )
}

function Members({ diagnosis, label }: { readonly diagnosis: PastedTextDiagnosis; readonly label: string }) {
  const t = useT('diagnosis')
  const { members } = diagnosis
  const { behind, quorum, leader } = summarizeDiagnosedCluster(diagnosis)
  const term = Math.max(0, ...members.map((member) => member.term ?? 0))
  const pips = members.flatMap((member, i): QuorumBarVoter[] => {
    if (member.learner) return []
    const state = member.responds === false ? 'down' : (behind[i] ?? 0) > 0 ? 'stored' : 'acked'
    return [{ name: diagnosedMemberName(member), state }]
  })
  return (
    <>
      {members.length <= 9 && <QuorumBar pips={pips} quorum={quorum} term={term} label={label} />}
      <ul className={styles.members}>
        {members.map((member, i) => {
          const { responds, learner, version, name, endpoint } = member
          const lag = behind[i] ?? null
          const silent = endpoint === null && name === null ? t('notStarted') : t('silent')
          return (
            <li key={`${member.id} ${endpoint}`} data-silent={responds === false || undefined}>
              <strong>{diagnosedMemberName(member)}</strong>
              <code>{name === null ? member.id : endpoint}</code>
              <span>{version}</span>
              <span>
                {member === leader && (
                  <>
                    <Crown size={16} aria-hidden /> {t('leader')}
                  </>
                )}
                {learner && t('learner')}
                {responds === false
                  ? silent
                  : member === leader || lag === null
                    ? ''
                    : ` ${t('behind', { n: lag })}`}
              </span>
            </li>
          )
        })}
      </ul>
    </>
  )
}

function ReproduceButton({ reproduction }: { readonly reproduction: ClusterReproduction }) {
  const t = useT('diagnosis')
  const session = useSession()
  const epoch = useApp(({ run }) => run.epoch)
  const [startedEpoch, setStartedEpoch] = useState<number | null>(null)
  const begin = async (): Promise<void> => {
    await session.load(reproduction.recording, reproduction.at, { isPrivate: true })
    setStartedEpoch(session.store.getState().run.epoch)
  }
  return (
    <>
      <button type="button" className={`${controls.button} ${controls.solid}`} onClick={() => void begin()}>
        <Play size={16} aria-hidden /> {t('rehearse')}
      </button>
      <div role="status">{startedEpoch === epoch && <p className={panel.rehearsed}>{t('rehearsed')}</p>}</div>
    </>
  )
}

function KnownErrorSection({
  knownError: { id, line, times },
  context,
}: {
  readonly knownError: KnownErrorMatch
  readonly context: AdviceContext
}) {
  const t = useT('diagnosis')
  const { scene, nextCommands } = KNOWN_ERRORS[id]
  return (
    <section className={styles.knownError}>
      <h3>{t(`says-${id}`)}</h3>
      <p>
        <code>{line}</code> {times > 1 && t('times', { n: times })}
      </p>
      {scene !== null && <StoryLink name={scene} />}
      <CopyableShellCommands text={nextCommands.join('\n')} />
      <AdviceSteps steps={adviceForKnownError(id, context)} />
    </section>
  )
}

/** Returns whether server logs show what went wrong. */
function hasCause({ diagnosis: { cause } }: ServerLogReport): boolean {
  return cause !== 'none' && cause !== 'unknown'
}
