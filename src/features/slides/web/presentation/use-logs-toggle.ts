import { useT } from '../../../../web/ui/kit/use-t.ts'
import { useSession } from '../../../../web/session/session-context.tsx'
import { useLogsOptions } from '../../../../web/ui/stage/use-logs-options.ts'
import { presentationTexts } from '../../i18n/presentation-texts.ts'

/** Returns the presenter's action that switches the stage to the Logs view, or from it back to the cluster view. */
export function useLogsToggle(): { readonly label: string; readonly run: () => void } {
  const t = useT(presentationTexts)
  const session = useSession()
  const isShown = useLogsOptions() !== undefined
  return {
    label: t(isShown ? 'showCluster' : 'showLogs'),
    run: () => session.switchView(isShown ? 'cluster' : 'logs'),
  }
}
