import { useMemo } from 'react'

import type { LogsOptions } from '../../../renderer/shared/input.ts'
import { selectDrawnMember } from '../../session/inside-member.ts'
import { useApp } from '../../session/session-context.tsx'
import type { AppState } from '../../session/store/app-state.ts'

export function selectIsLogsShown({ view }: Pick<AppState, 'view'>): boolean {
  return view.stage === 'logs' && view.inside === null
}

/** Returns the renderer's options for the Logs view, or undefined in any other view. */
export function useLogsOptions(): LogsOptions | undefined {
  const [isShown, notation, end, entry] = useApp(
    ({ view, run }) =>
      [
        view.stage === 'logs' && selectDrawnMember({ view, run }) === null,
        view.showsNotation,
        view.logsEnd,
        view.selection?.kind === 'entry' ? view.selection : null,
      ] as const,
  )
  return useMemo(() => (isShown ? { notation, end, entry } : undefined), [isShown, notation, end, entry])
}
