import { useMemo } from 'react'

import type { LogsOptions } from '../../renderer/input.ts'
import { useApp } from '../../session/session-context.tsx'

/** Returns the renderer's options for the Logs view, or undefined in any other view. */
export function useLogsOptions(): LogsOptions | undefined {
  const [isShown, notation, end, entry] = useApp(
    ({ view: { stage, inside, showsNotation, logsEnd, selection } }) =>
      [
        stage === 'logs' && inside === null,
        showsNotation,
        logsEnd,
        selection?.kind === 'entry' ? selection : null,
      ] as const,
  )
  return useMemo(() => (isShown ? { notation, end, entry } : undefined), [isShown, notation, end, entry])
}
