import { X } from 'lucide-react'

import type { Name } from '../../../../model/name.ts'
import { useCoarseWorld, useSession } from '../../../session/session-context.tsx'
import { Toolbar, ToolbarButton } from '../../kit/Toolbar.tsx'
import { useT } from '../../kit/use-t.ts'
import { playAction } from '../../shared/session-actions.ts'
import styles from '../Stage.module.css'
import { getLinkActions } from './stage-actions.ts'

/** The actions of the selected link between the members `a` and `b`. */
export function LinkToolbar({ a, b }: { readonly a: Name; readonly b: Name }) {
  const t = useT()
  const session = useSession()
  const world = useCoarseWorld()
  if (world === null) return null
  return (
    <Toolbar
      className={styles.docked}
      aria-label={t('stage.actionsOf', { what: `${a} – ${b}` })}
      data-actions=""
    >
      {getLinkActions(a, b, world, t).map(({ id, label, inputs }) => (
        <ToolbarButton
          key={id}
          className={styles.act}
          onClick={() => playAction(session, () => session.act(...inputs))}
        >
          {label}
        </ToolbarButton>
      ))}
      <ToolbarButton
        className={styles.act}
        aria-label={t('stage.close')}
        onClick={() => session.select(null)}
      >
        <X size={16} aria-hidden />
      </ToolbarButton>
    </Toolbar>
  )
}
