import { useApp, useSession } from '../../session/session-context.tsx'
import { isDemoRoute } from '../../session/pages/pages.ts'
import type { AppState, RunOrigin } from '../../session/store/app-state.ts'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import styles from './BackToMyCluster.module.css'

/** Returns where the playground's cluster comes from if there is a way back to the reader's own, or else null. */
export function selectOtherCluster({
  route,
  kept,
  run,
}: AppState): Exclude<RunOrigin, 'own' | 'page'> | null {
  const { origin, hasOwnRun } = kept
  if (isDemoRoute(route)) return 'demo'
  if (route.page !== 'playground' || run.isLive || origin === 'own' || origin === 'page') return null
  return hasOwnRun || origin === 'demo' || origin === 'story' ? origin : null
}

/** Returns to the reader's own cluster. With room, it also says which one is on screen. */
export function BackToMyCluster({ hasRoom }: { readonly hasRoom: boolean }) {
  const t = useT('showMe')
  const session = useSession()
  const other = useApp(selectOtherCluster)
  if (other === null) return null
  const goBack = (): void => {
    // The button goes away, so the focus moves to the demo in the Show me list, if there is one.
    document.querySelector<HTMLElement>('[data-current-demo]')?.focus()
    session.returnToRun()
  }
  return (
    <div className={styles.back}>
      {hasRoom && <span>{t(`from-${other}`)}</span>}
      <button type="button" className={controls.button} onClick={goBack}>
        {t('back')}
      </button>
    </div>
  )
}
