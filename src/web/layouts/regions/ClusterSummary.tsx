import { Check, TriangleAlert } from 'lucide-react'

import { summarizeCluster } from '../../../model/frames/cluster-status.ts'
import { isLeaderCutOff } from '../../../model/frames/reachability.ts'
import { findTolerance } from '../../../model/frames/tolerance.ts'
import type { World } from '../../../model/frames/world.ts'
import { getDisabledSafetyRules } from '../../../model/recording/config.ts'
import { formatDisabledRules } from '../../../i18n/captions.ts'
import type { Translator } from '../../../i18n/translator.ts'
import { useT } from '../../ui/kit/use-t.ts'
import { useShortNames, useApp } from '../../session/session-context.tsx'
import { termLineCssColor } from '../../ui/shared/term-colors.ts'
import { ViolationIcon } from '../../ui/shared/ViolationIcon.tsx'
import styles from './ClusterSummary.module.css'

/** One line at the top of Details: the term, the leader, the quorum, the invariants and the revision. */
export function ClusterSummary() {
  const t = useShortNames(useT())
  const cluster = useApp((state) => state.moment?.world.cluster ?? null)
  const [voters, quorum, tolerance] = useApp(({ moment }) => countVoters(moment?.world))
  const [leaderTerm, alone] = useApp(({ moment }) => leadership(moment?.world))
  const violations = useApp((state) => state.moment?.world.violations.length ?? 0)
  const config = useApp(({ run }) => run.recording?.config ?? null)
  const off = config === null ? [] : getDisabledSafetyRules(config)
  if (cluster === null) return <div className={styles.summary} />
  return (
    <ul className={styles.summary} aria-label={t('shell.cluster')}>
      <li className={styles.term}>
        <i style={{ background: termLineCssColor(cluster.term) }} />
        <b>{t('shell.term', { term: cluster.term })}</b>
        <span>{formatLeaderLabel(cluster, leaderTerm, alone, t)}</span>
      </li>
      {off.length > 0 && (
        <li>
          <TriangleAlert size={15} strokeWidth={2.2} aria-hidden />
          <b>{formatDisabledRules(off, t)[0]}</b>
        </li>
      )}
      <li>
        {cluster.joint !== null
          ? t('shell.joint', { now: cluster.joint.incoming.length, old: cluster.joint.outgoing.length })
          : t(tolerance < 0 ? 'shell.votersNoQuorum' : 'shell.votersCanLose', {
              voters,
              quorum,
              n: tolerance,
            })}
      </li>
      {violations > 0 ? (
        <li>
          <ViolationIcon /> <b>{t('shell.broken', { n: violations })}</b>
        </li>
      ) : cluster.checkers === null ? (
        <li
          title={t(
            config?.logs !== undefined
              ? 'shell.uncheckedLogs'
              : config?.dataDirs === undefined
                ? 'shell.uncheckedTampered'
                : 'shell.uncheckedWhy',
          )}
        >
          {t('shell.unchecked')}
        </li>
      ) : cluster.checkers === 0 ? null : (
        <li title={t('shell.invariantsHold', { n: cluster.checkers })}>
          {/* With a safety rule off, the invariants hold only by luck, so omit the check mark. */}
          {off.length === 0 && <Check size={15} strokeWidth={2.4} aria-hidden />}{' '}
          {t(off.length === 0 ? 'shell.invariants' : 'shell.invariantsWatched', { n: cluster.checkers })}
        </li>
      )}
      <li>{t('shell.revision', { n: cluster.revision })}</li>
    </ul>
  )
}

/** Returns the number of voters and the quorum, as the status pill counts them, and how many more may fail. */
function countVoters(world: World | undefined): readonly [number, number, number] {
  if (world === undefined) return [0, 0, 0]
  const summary = summarizeCluster(world)
  const [{ names, quorum }] = summary.sets
  return [names.length, quorum, findTolerance(summary, world).count]
}

/** Formats the leader label, adding the leader's term if another member has reached a higher one. */
function formatLeaderLabel(
  { leader, term }: World['cluster'],
  leaderTerm: number,
  alone: boolean,
  t: Translator,
): string {
  if (leader === null) return t('shell.noLeader')
  if (leaderTerm === term) return t(alone ? 'shell.leaderAlone' : 'shell.leader', { name: leader })
  const old = { name: leader, term: leaderTerm }
  return t(alone ? 'shell.leaderAloneOf' : 'shell.leaderOf', old)
}

/**
 * Returns the leader's term and whether the stage shows it as isolated. A new leader whose first messages are still in
 * flight is not isolated.
 */
function leadership(world: World | undefined): readonly [number, boolean] {
  const leader = world?.members.find(({ name }) => name === world.cluster.leader)
  return world === undefined || leader === undefined
    ? [0, false]
    : [leader.term, isLeaderCutOff(leader, world)]
}
