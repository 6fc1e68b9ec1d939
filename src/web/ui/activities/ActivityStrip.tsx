import { ChevronUp } from 'lucide-react'
import type { CSSProperties } from 'react'

import { useApp, useCapabilities, useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import { Pictogram } from '../shared/Pictogram.tsx'
import styles from './ActivityList.module.css'
import { findRowSymbol } from './row-symbol.ts'
import { describeRow } from './row-text.ts'
import { RowSummary } from './RowSummary.tsx'
import { useActivityList } from './use-activity-list.ts'

/** Where there is no room for the column: the current or else the newest row, as a button that opens the list. */
export function ActivityStrip({ style }: { readonly style: CSSProperties }) {
  const t = useT()
  const session = useSession()
  const [stage, isOpen] = useApp(({ view }) => [view.stage, view.isListOpen] as const)
  const { hidesHints } = useCapabilities()
  const state = useActivityList()
  const row = state?.rows.findLast(({ id }) =>
    state.current === null ? id <= state.reached : id === state.current,
  )
  if (state === null || row === undefined) return null
  const { name, color } = findRowSymbol(row)
  const text = describeRow(row, { lang: t.lang, stage, hidesHints, world: state.world, at: state.at })
  return (
    <button
      type="button"
      className={styles.strip}
      style={style}
      data-strip=""
      aria-expanded={isOpen}
      onClick={() => session.setView({ isListOpen: !isOpen, selection: null })}
    >
      <span className={controls.srOnly}>{t('activities.title')}: </span>
      <Pictogram name={name} color={color} />
      <RowSummary text={text} row={isOpen ? undefined : row} />
      <ChevronUp size={16} aria-hidden />
    </button>
  )
}
