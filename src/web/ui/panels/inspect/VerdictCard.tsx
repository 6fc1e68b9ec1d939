import { Play } from 'lucide-react'

import {
  adviceOf,
  backupAdvice,
  behindIt,
  headline,
  plannedFor,
  spaceHeadline,
} from '../../../i18n/inspect-words.ts'
import { useT } from '../../../i18n/use-t.ts'
import type { InspectedMember, OpenedView, VerdictView } from '../../../../model/protocol/view/inspect.ts'
import { MINORS } from '../../../../model/releases/releases.ts'
import controls from '../../kit/controls.module.css'
import { useWorkerQuery } from '../../kit/use-worker-query.ts'
import { Checks } from './Checks.tsx'
import { Files } from './Files.tsx'
import styles from './InspectLens.module.css'
import type { InspectSession } from './inspector.ts'
import { inspectTexts } from './inspect-texts.ts'
import { LabReplay } from './LabReplay.tsx'
import { MemberFacts } from './MemberFacts.tsx'
import { Recovery } from './Recovery.tsx'
import { Rehearsed } from './Rehearsed.tsx'
import { Releases } from './Releases.tsx'
import { Advised } from './Advised.tsx'
import { type Lab, useLab } from './use-lab.ts'

/** Does it start, and on which release? What to do if it does not; then one member's files in figures. */
export function VerdictCard({
  inspector,
  opened,
  member,
}: {
  readonly inspector: InspectSession
  readonly opened: OpenedView
  readonly member: InspectedMember
}) {
  const t = useT(inspectTexts)
  const lab = useLab(inspector, opened)
  const { verdict, problem, backup } = opened
  const own = verdict === null ? 0 : MINORS.indexOf(verdict.release)
  const head = headline(opened, t)
  const planned = plannedFor(verdict?.warnings ?? [])
  return (
    <>
      <article aria-label={t('verdictPage')}>
        {problem === null ? (
          <>
            <h2 className={styles.verdict}>{head}</h2>
            {behindIt(opened, t).map((text) => (
              <p key={text} className={styles.behind}>
                {text}
              </p>
            ))}
            {planned === undefined && backup === null && member.db !== null && !('problem' in member.db) && (
              <WhatEats inspector={inspector} number={opened.members.indexOf(member)} />
            )}
          </>
        ) : (
          <p className={styles.problem}>
            {t('refused')}
            <code>{problem}</code>
          </p>
        )}
        {verdict !== null && lab !== null && planned === undefined && (
          <MainButton inspector={inspector} verdict={verdict} lab={lab} />
        )}
        {backup !== null && (
          <Advised advice={backupAdvice(backup, t)} head={head}>
            <Recovery inspector={inspector} />
          </Advised>
        )}
        {verdict?.warnings.map((warning, i) => (
          <Advised key={i} advice={adviceOf(warning, opened, t)} head={head}>
            {warning === planned ? <Recovery inspector={inspector} /> : undefined}
          </Advised>
        ))}
        {verdict !== null && (
          <Releases releases={MINORS.slice(own)} verdict={verdict} wal={member.wal} lab={lab} />
        )}
        {verdict !== null && own > 0 && (
          <>
            <h3 className={styles.subtitle}>{t('goingBack')}</h3>
            <Releases releases={MINORS.slice(0, own)} verdict={verdict} wal={member.wal} lab={lab} />
          </>
        )}
      </article>
      {lab !== null && <LabReplay inspector={inspector} opened={opened} lab={lab} />}
      <MemberFacts member={member} />
      <Checks checks={member.checks} />
      <ClusterMembers member={member} />
      <Files member={member} />
    </>
  )
}

/** The one thing to try with files that need no way back: their next upgrade, or how they start. */
function MainButton({
  inspector,
  verdict,
  lab,
}: {
  readonly inspector: InspectSession
  readonly verdict: VerdictView
  readonly lab: Lab
}) {
  const t = useT(inspectTexts)
  const { release, byRelease, serves, warnings } = verdict
  const isTrap = warnings[0]?.kind === 'snapshot-before-3.7'
  const next = MINORS[MINORS.indexOf(release) + 1]
  const mayFollow = next !== undefined && serves && warnings.length === 0 && byRelease[next].boots
  const to = isTrap ? '3.7' : mayFollow ? next : null
  return (
    <div className={styles.main}>
      <button
        type="button"
        className={`${controls.button} ${controls.solid}`}
        disabled={lab.busy}
        aria-busy={lab.busy}
        onClick={() =>
          lab.run(
            to === null ? { release } : { upgradeTo: byRelease[to].diesUpTo ?? to, snapshotFirst: isTrap },
          )
        }
      >
        <Play size={16} aria-hidden /> {to === null ? t('openHere') : t('rehearse', { to })}
      </button>
      <Rehearsed inspector={inspector} hasCommands={isTrap} />
    </div>
  )
}

/** How large the db is, and what takes most of it. */
function WhatEats({ inspector, number }: { readonly inspector: InspectSession; readonly number: number }) {
  const t = useT(inspectTexts)
  const asked = useWorkerQuery({ about: 'space', member: number, depth: 0 }, (query) =>
    inspector.ask(query),
  ).data
  return asked?.ok === true ? (
    <p className={styles.behind}>
      {t('dbIs', { size: asked.value.space.size, eaten: spaceHeadline(asked.value.space, t) })}{' '}
      <button type="button" className={controls.link} onClick={() => inspector.go({ page: 'space' })}>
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
