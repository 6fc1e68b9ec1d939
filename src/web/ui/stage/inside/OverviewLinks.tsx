import { ZoomIn } from 'lucide-react'

import type { CloseUp, StoragePart } from '../../../../model/frames/storage.ts'
import { useT } from '../../kit/use-t.ts'
import type { Cutaway, CutawayHalf } from '../../../../renderer/layout/cutaway.ts'
import { measureQuadrants, quadrantBox } from '../../../../renderer/inside/quadrants.ts'
import { useSession } from '../../../session/session-context.tsx'
import { boxStyle } from '../controls/StageHitTargets.tsx'
import styles from './InsideControls.module.css'
import { focusMember } from '../../kit/focus.ts'

/** The parts of a member in reading order, each with its close-up. The Raft log's is the Logs view. */
const PARTS: readonly { part: StoragePart; half: CutawayHalf; focus: CloseUp | null }[] = [
  { part: 'log', half: 'log', focus: null },
  { part: 'index', half: 'store', focus: 'revisions' },
  { part: 'wal', half: 'log', focus: 'wal' },
  { part: 'db', half: 'store', focus: 'db' },
]

/** The height in pixels of the Raft log's button. It covers only the heading, so that a click can select an entry. */
const HEADING_HEIGHT = 26

/** Makes each part of the overview a button that leads to its view. `half` is the half of a narrow overview that is in view. */
export function OverviewLinks({ cutaway, half }: { readonly cutaway: Cutaway; readonly half: CutawayHalf }) {
  const t = useT('stage')
  const session = useSession()
  const open = (focus: CloseUp | null): void => {
    // The button that was pressed goes away, and the member's is in every view.
    focusMember(cutaway.member)
    if (focus === null) session.switchView('logs')
    else session.lookInside(cutaway.member, focus)
  }
  const quadrants = measureQuadrants(cutaway)
  const shift = cutaway.isNarrow && half === 'store' ? cutaway.box.width : 0
  return (
    <div role="group" aria-label={t('map', { name: cutaway.member })}>
      {PARTS.filter((one) => !cutaway.isNarrow || one.half === half).map(({ part, focus }) => {
        const box = quadrantBox(part, quadrants)
        const titleY = part === 'log' || part === 'index' ? quadrants.memoryTitleY : quadrants.diskTitleY
        const label = t(`zoom ${part}`)
        return (
          <button
            key={part}
            type="button"
            className={styles.zoom}
            style={boxStyle({
              ...box,
              x: box.x - shift,
              height: focus === null ? HEADING_HEIGHT : box.height,
            })}
            aria-label={label}
            title={label}
            onClick={() => open(focus)}
          >
            <ZoomIn size={17} style={{ top: titleY - box.y - 13 }} aria-hidden />
          </button>
        )
      })}
    </div>
  )
}
