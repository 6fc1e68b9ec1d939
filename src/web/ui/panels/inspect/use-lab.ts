import { quorumOf } from '../../../../base/quorum.ts'
import { useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import type { OpenedView, ReplayPlan } from '../../../../model/protocol/view/inspect.ts'
import type { InspectSession } from './inspector.ts'
import { inspectTexts } from './inspect-texts.ts'

/** The data dirs that are open become the run that is shown. */
export interface Lab {
  readonly busy: boolean
  /** Who starts alone, by the place of the directory; null: all as they are. */
  readonly alone: number | null
  choose(alone: number | null): void
  run(plan: Partial<ReplayPlan>): void
}

/** null where no directory has a log to start from. */
export function useLab(inspector: InspectSession, opened: OpenedView): Lab | null {
  const t = useT(inspectTexts)
  const [alone, choose] = useState(() => firstChoice(opened))
  const [busy, setBusy] = useState(false)
  const run = async (plan: Partial<ReplayPlan>): Promise<void> => {
    setBusy(true)
    const whole = { member: alone, release: null, upgradeTo: null, snapshotFirst: false, ...plan }
    const refusal = await inspector.replay(whole)
    setBusy(false)
    if (refusal !== null) inspector.session.say('refusal', t('notReplayed', { reason: refusal }))
  }
  return opened.members.some(({ wal }) => wal !== null)
    ? { busy, alone, choose, run: (plan) => void run(plan) }
    : null
}

/** All as they are where they can elect a leader, else the one with the most advanced log. */
function firstChoice({ members, compared }: OpenedView): number | null {
  const withLog = members.filter(({ wal }) => wal !== null)
  if (withLog.length >= quorumOf(votersOf(members))) return null
  const ahead = members.findIndex(({ dir, wal }) => wal !== null && compared?.ahead.includes(dir) === true)
  const first = members.findIndex(({ wal }) => wal !== null)
  return ahead >= 0 ? ahead : Math.max(0, first)
}

export function votersOf(members: OpenedView['members']): number {
  return Math.max(0, ...members.map((member) => member.members.filter(({ isLearner }) => !isLearner).length))
}
