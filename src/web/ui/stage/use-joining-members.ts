import { useMemo } from 'react'

import type { Name } from '../../../model/name.ts'
import type { StageOptions } from '../../../renderer/shared/input.ts'
import { useApp } from '../../session/session-context.tsx'
import type { AppState } from '../../session/store/app-state.ts'

/** Returns the members whose `member add` has to wait for its turn, or had to. */
export function useJoiningMembers(): StageOptions['joining'] {
  const waiting = useApp((state) => selectDelayedAdditions(state, true))
  const sent = useApp((state) => selectDelayedAdditions(state, false))
  return useMemo(() => ({ waiting, sent }), [waiting, sent])
}

/** A replacement is left out, because its seat is still taken. */
function selectDelayedAdditions({ run, moment }: AppState, isWaiting: boolean): readonly Name[] {
  const now = moment?.pos.at ?? 0
  return run.userActions.flatMap(({ pos, tasks = [] }) =>
    tasks.flatMap((task) => {
      if (!('input' in task) || task.input.kind !== 'client' || task.replaces !== undefined) return []
      const { request } = task.input
      const isDelayed = pos.at <= now && pos.at < task.pos.at
      return request.verb === 'member-add' && isDelayed && task.pos.at > now === isWaiting ? request.name : []
    }),
  )
}
