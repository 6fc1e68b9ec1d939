import { List } from 'lucide-react'
import { use } from 'react'

import { useApp, useCapabilities, useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import { ColumnContext } from '../shared/column-context.ts'
import styles from './ActivityList.module.css'

/** Opens the list in a view that has no room for the strip. The style sheet hides it while there is one. */
export function ListButton() {
  const t = useT('activities')
  const session = useSession()
  const [isOpen, isInside] = useApp(({ view }) => [view.isListOpen, view.stage.member !== null] as const)
  const { hasActivityList } = useCapabilities()
  if (use(ColumnContext) || !hasActivityList || !isInside) return null
  return (
    <button
      type="button"
      className={`${controls.quiet} ${styles.opener}`}
      aria-label={t('title')}
      aria-expanded={isOpen}
      onClick={() => session.setView({ isListOpen: !isOpen, selection: null })}
    >
      <List size={18} aria-hidden />
    </button>
  )
}
