import type { Name } from '../../../model/name.ts'
import { useCoarseWorld, useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { Toolbar, ToolbarButton } from '../kit/Toolbar.tsx'
import { useT } from '../kit/use-t.ts'
import { playAction } from '../shared/session-actions.ts'
import { getLinkActions } from '../stage/controls/stage-actions.ts'
import styles from './Card.module.css'
import { Card } from './Card.tsx'

/** The actions of the selected link between the members `a` and `b`. */
export function LinkCard({ a, b }: { readonly a: Name; readonly b: Name }) {
  const t = useT()
  const session = useSession()
  const world = useCoarseWorld()
  if (world === null) return null
  const title = `${a} – ${b}`
  return (
    <Card
      label={t('stage.actionsOf', { what: title })}
      title={title}
      subtitle={t('stage.link')}
      focusSuccessor={`button[data-member=${JSON.stringify(a)}]`}
    >
      <div>
        <Toolbar
          className={`${styles.actions} ${styles.linkActions}`}
          aria-label={t('stage.faultsGroup')}
          data-actions=""
        >
          {getLinkActions(a, b, world, t).map(({ id, label, inputs }) => (
            <ToolbarButton
              key={id}
              className={controls.button}
              onClick={() => playAction(session, () => session.act(...inputs))}
            >
              {label}
            </ToolbarButton>
          ))}
        </Toolbar>
      </div>
    </Card>
  )
}
