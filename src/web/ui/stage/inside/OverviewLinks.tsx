import { ZoomIn } from 'lucide-react'

import { useT } from '../../kit/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import { boxStyle } from '../controls/StageHitTargets.tsx'
import { useStageControls } from '../controls/use-stage-controls.ts'
import styles from './InsideControls.module.css'
import { focusMember } from '../../kit/focus.ts'
import type { CloseUpControlsProps } from './sliders.ts'

/** The view that explains each part of a member. */
const VIEWS = { log: 'logs', index: 'revisions', wal: 'wal', db: 'db' } as const

/** The height of a button in pixels. It ends with its heading, so that a click below can select an entry or a key. */
const HEIGHT = 26

/** Makes each heading of the overview a button that leads to its view, if there are tabs to come back with. */
export function OverviewLinks({ closeUp: { member }, items }: CloseUpControlsProps) {
  const t = useT('stage')
  const session = useSession()
  if (!useStageControls().hasTabs) return null
  return (
    <div role="group" aria-label={t('map', { name: member })}>
      {items.map(
        ({ part, box }) =>
          part && (
            <button
              key={part}
              type="button"
              className={styles.zoom}
              style={boxStyle({ ...box, y: box.y + box.height - HEIGHT, height: HEIGHT })}
              aria-label={t(`zoom ${part}`)}
              title={t(`zoom ${part}`)}
              onClick={() => {
                // The button that was pressed goes away, and the member's is in every view.
                focusMember(member)
                session.switchView(VIEWS[part], member)
              }}
            >
              <ZoomIn size={16} style={{ bottom: box.height / 2 - 8 }} aria-hidden />
            </button>
          ),
      )}
    </div>
  )
}
