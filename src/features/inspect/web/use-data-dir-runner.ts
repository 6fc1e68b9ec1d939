import { quorumSize } from '../../../base/quorum.ts'
import { useState } from 'react'

import type { InspectedFilesReport, DataDirRunOptions } from '../model/protocol.ts'
import type { InspectSession } from './inspect-session.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/** Controls for running the opened data dirs in the simulator. */
export interface DataDirRunner {
  readonly busy: boolean
  /** Index of the data dir to start as a single-member cluster, or null to start all members unchanged. */
  readonly soloMember: number | null
  setSoloMember(soloMember: number | null): void
  run(plan: Partial<DataDirRunOptions>): void
}

/** Returns the controls for running the opened data dirs, or null if none of them has a WAL. */
export function useDataDirRunner(
  inspector: InspectSession,
  opened: InspectedFilesReport,
): DataDirRunner | null {
  const t = useT(inspectTexts)
  const [soloMember, setSoloMember] = useState(() => defaultSoloMember(opened))
  const [busy, setBusy] = useState(false)
  const run = async (plan: Partial<DataDirRunOptions>): Promise<void> => {
    setBusy(true)
    const options = { member: soloMember, release: null, upgradeTo: null, snapshotFirst: false, ...plan }
    const error = await inspector.replay(options)
    setBusy(false)
    if (error !== null) inspector.session.showNotice('error', t('notReplayed', { reason: error }))
  }
  return opened.members.some(({ wal }) => wal !== null)
    ? { busy, soloMember, setSoloMember, run: (plan) => void run(plan) }
    : null
}

/**
 * Returns the default choice: null (all members) if they form a quorum, or else the member with the most advanced log.
 */
function defaultSoloMember({ members, compared }: InspectedFilesReport): number | null {
  const withLog = members.filter(({ wal }) => wal !== null)
  if (withLog.length >= quorumSize(countVoters(members))) return null
  const ahead = members.findIndex(({ dir, wal }) => wal !== null && compared?.ahead.includes(dir) === true)
  const first = members.findIndex(({ wal }) => wal !== null)
  return ahead >= 0 ? ahead : Math.max(0, first)
}

/** Returns the cluster's voter count: the largest that any inspected member reports. */
export function countVoters(members: InspectedFilesReport['members']): number {
  return Math.max(0, ...members.map((member) => member.members.filter(({ isLearner }) => !isLearner).length))
}
