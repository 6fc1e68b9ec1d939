import { Play } from 'lucide-react'

import {
  adviceForWarning,
  adviceForBackup,
  formatBootVerdictDetails,
  formatBootVerdictHeadline,
  findWarningNeedingRecovery,
  formatDbSpaceHeadline,
} from '../i18n/inspect-report.ts'
import type { InspectedMember, InspectedFilesReport, BootVerdictSummary } from '../model/protocol.ts'
import { MINOR_VERSIONS } from '../../../model/releases/releases.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { useWorkerQuery } from '../../../web/ui/kit/use-worker-query.ts'
import { ConsistencyCheckList } from './ConsistencyCheckList.tsx'
import { MemberFilesTable } from './MemberFilesTable.tsx'
import styles from './InspectPanel.module.css'
import type { InspectSession } from './inspect-session.ts'
import { DataDirRunControls } from './DataDirRunControls.tsx'
import { InspectedMemberSummary } from './InspectedMemberSummary.tsx'
import { RecoverySteps } from './RecoverySteps.tsx'
import { DryRunStatus } from './DryRunStatus.tsx'
import { ReleaseCompatibility } from './ReleaseCompatibility.tsx'
import { AdviceSection } from './AdviceSection.tsx'
import { type DataDirRunner, useDataDirRunner } from './use-data-dir-runner.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/**
 * Shows whether the data dirs can start and on which releases, what to do if not, and a summary of one member's files.
 */
export function BootVerdictPage({
  inspector,
  opened,
  member,
}: {
  readonly inspector: InspectSession
  readonly opened: InspectedFilesReport
  readonly member: InspectedMember
}) {
  const t = useT(inspectTexts)
  const runner = useDataDirRunner(inspector, opened)
  const { verdict, problem, backup } = opened
  const releaseIndex = verdict === null ? 0 : MINOR_VERSIONS.indexOf(verdict.release)
  const head = formatBootVerdictHeadline(opened, t)
  const planned = findWarningNeedingRecovery(verdict?.warnings ?? [])
  return (
    <>
      <article aria-label={t('verdictPage')}>
        {problem === null ? (
          <>
            <h2 className={styles.verdict}>{head}</h2>
            {formatBootVerdictDetails(opened, t).map((text) => (
              <p key={text} className={styles.behind}>
                {text}
              </p>
            ))}
            {planned === undefined && backup === null && member.db !== null && !('problem' in member.db) && (
              <DbSizeSummary inspector={inspector} memberIndex={opened.members.indexOf(member)} />
            )}
          </>
        ) : (
          <p className={styles.problem}>
            {t('unreadable')}
            <code>{problem}</code>
          </p>
        )}
        {verdict !== null && runner !== null && planned === undefined && (
          <MainButton inspector={inspector} verdict={verdict} runner={runner} />
        )}
        {backup !== null && (
          <AdviceSection advice={adviceForBackup(backup, t)} head={head}>
            <RecoverySteps inspector={inspector} />
          </AdviceSection>
        )}
        {verdict?.warnings.map((warning, i) => {
          const advice = adviceForWarning(warning, opened, t)
          return (
            <AdviceSection key={i} advice={advice} head={head}>
              {warning === planned ? (
                <RecoverySteps inspector={inspector} advice={advice.steps} />
              ) : undefined}
            </AdviceSection>
          )
        })}
        {verdict !== null && (
          <ReleaseCompatibility
            releases={MINOR_VERSIONS.slice(releaseIndex)}
            verdict={verdict}
            wal={member.wal}
            runner={runner}
          />
        )}
        {verdict !== null && releaseIndex > 0 && (
          <>
            <h3 className={styles.subtitle}>{t('goingBack')}</h3>
            <ReleaseCompatibility
              releases={MINOR_VERSIONS.slice(0, releaseIndex)}
              verdict={verdict}
              wal={member.wal}
              runner={runner}
            />
          </>
        )}
      </article>
      {runner !== null && <DataDirRunControls inspector={inspector} opened={opened} lab={runner} />}
      <InspectedMemberSummary member={member} />
      <ConsistencyCheckList checks={member.checks} />
      <ClusterMembers member={member} />
      <MemberFilesTable member={member} />
    </>
  )
}

/** The primary action for data dirs that need no recovery: simulate their next upgrade, or else just start them. */
function MainButton({
  inspector,
  verdict,
  runner,
}: {
  readonly inspector: InspectSession
  readonly verdict: BootVerdictSummary
  readonly runner: DataDirRunner
}) {
  const t = useT(inspectTexts)
  const { release, byRelease, serves, warnings } = verdict
  const needsSnapshotFirst = warnings[0]?.kind === 'snapshot-before-3.7'
  const next = MINOR_VERSIONS[MINOR_VERSIONS.indexOf(release) + 1]
  const canUpgrade = next !== undefined && serves && warnings.length === 0 && byRelease[next].boots
  const to = needsSnapshotFirst ? '3.7' : canUpgrade ? next : null
  return (
    <div className={styles.main}>
      <button
        type="button"
        className={`${controls.button} ${controls.solid}`}
        disabled={runner.busy}
        aria-busy={runner.busy}
        onClick={() =>
          runner.run(
            to === null
              ? { release }
              : { upgradeTo: byRelease[to].lastFailingPatch ?? to, snapshotFirst: needsSnapshotFirst },
          )
        }
      >
        <Play size={16} aria-hidden /> {to === null ? t('openHere') : t('rehearse', { to })}
      </button>
      <DryRunStatus inspector={inspector} hasCommands={needsSnapshotFirst} />
    </div>
  )
}

/** Summarizes the size of the db and what uses most of it. */
function DbSizeSummary({
  inspector,
  memberIndex,
}: {
  readonly inspector: InspectSession
  readonly memberIndex: number
}) {
  const t = useT(inspectTexts)
  const response = useWorkerQuery({ about: 'space', member: memberIndex, depth: 0 }, (query) =>
    inspector.query(query),
  ).data
  return response?.ok === true ? (
    <p className={styles.behind}>
      {t('dbIs', {
        size: response.value.space.size,
        breakdown: formatDbSpaceHeadline(response.value.space, t),
      })}{' '}
      <button type="button" className={controls.link} onClick={() => inspector.navigate({ page: 'space' })}>
        {t('spacePage')}
      </button>
    </p>
  ) : null
}

function ClusterMembers({ member }: { readonly member: InspectedMember }) {
  const t = useT(inspectTexts)
  const { members, removed, memberId } = member
  if (members.length === 0) return null
  return (
    <>
      <table className={styles.table}>
        <caption>{t('members')}</caption>
        <thead>
          <tr>
            <th scope="col">{t('name')}</th>
            <th scope="col">{t('id')}</th>
            <th scope="col">{t('role')}</th>
            <th scope="col">{t('peerUrls')}</th>
          </tr>
        </thead>
        <tbody>
          {members.map(({ id, name, isLearner, peerUrls }) => (
            <tr key={id} data-own={id === memberId || undefined}>
              <th scope="row">{name === '' ? t('unstarted') : name}</th>
              <td className={styles.mono}>{id}</td>
              <td>{isLearner ? t('learner') : t('voter')}</td>
              <td className={styles.mono}>{peerUrls.join(' ')}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {removed.length > 0 && <p className={styles.note}>{t('removed', { ids: removed })}</p>}
    </>
  )
}
