import { ChevronsRight } from 'lucide-react'
import { useEffect, useEffectEvent, useState, type RefObject } from 'react'

import type { World } from '../../../model/protocol/view/world.ts'
import { logsViewTexts } from '../../i18n/logs-view-texts.ts'
import { useTexts } from '../../i18n/use-t.ts'
import type { DrawnItem } from '../../renderer/mark.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import styles from './LogsControls.module.css'
import { LogsTable } from './LogsTable.tsx'
import { useLogGestures } from './use-log-gestures.ts'
import { useStageControls } from './use-stage-controls.ts'

/** Milliseconds between two updates of the table during playback. */
const TABLE_REFRESH_MS = 2000

/** Makes the Logs view scrollable, and readable by keyboard and screen reader. `items` are drawn from `world`. */
export function LogsControls({
  world,
  items,
  isPlaying,
  isInteractive,
  stage,
}: {
  readonly world: World
  readonly items: readonly DrawnItem[]
  readonly isPlaying: boolean
  /** Whether entries can be selected. */
  readonly isInteractive: boolean
  readonly stage: RefObject<HTMLElement | null>
}) {
  const texts = useTexts(logsViewTexts)
  const session = useSession()
  const isScrolled = useApp(({ view }) => view.logsEnd !== null)
  const { hasNotation } = useStageControls()
  useLogGestures(stage, items)
  const [table, setTable] = useState({ world, items })
  if (!isPlaying && (table.world !== world || table.items !== items)) setTable({ world, items })
  const refresh = useEffectEvent(() => {
    if (table.items !== items) setTable({ world, items })
  })
  useEffect(() => {
    if (!isPlaying) return
    const timer = setInterval(() => refresh(), TABLE_REFRESH_MS)
    return () => clearInterval(timer)
  }, [isPlaying])
  return (
    <div className={styles.controls} role="group">
      <LogsTable {...table} isInteractive={isInteractive} />
      {isScrolled && (
        <button
          type="button"
          className={`${controls.button} ${controls.solid} ${styles.newest}`}
          data-beside-tabs={hasNotation || undefined}
          onClick={() => session.setView({ logsEnd: null })}
        >
          {texts.newest}
          <ChevronsRight size={16} aria-hidden />
        </button>
      )}
    </div>
  )
}
