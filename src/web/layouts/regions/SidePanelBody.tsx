import { createContext, use, type ReactNode, useState } from 'react'
import { createPortal } from 'react-dom'

import { useApp } from '../../session/session-context.tsx'
import { PanelTabs } from '../deferred.ts'
import { ClusterSummary } from '../deferred-app.ts'
import styles from '../MainLayout.module.css'

/** Content of the side panel: the cluster summary and the panel tabs. */
export function SidePanelBody({
  hasSummary,
  isCompact = false,
}: {
  readonly hasSummary: boolean
  readonly isCompact?: boolean
}) {
  const hasMoment = useApp((state) => state.moment !== null)
  if (!hasMoment) return <div className={styles.panel} />
  return (
    <div className={styles.panel}>
      {hasSummary && (
        <div className={styles.summary} data-compact={isCompact || undefined}>
          <ClusterSummary isCompact={isCompact} />
        </div>
      )}
      <PanelSlot />
    </div>
  )
}

/** Provides the ref callback with which a layout says where to mount the panels. Passing null hides them. */
const PanelSlotContext = createContext<(slot: HTMLElement | null) => void>(() => undefined)

/**
 * Renders the panels through a portal so that they keep their state, such as typed text, when the layout
 * changes.
 */
export function PanelPortalHost({ children }: { readonly children: ReactNode }) {
  const [container] = useState(() => {
    const element = document.createElement('div')
    element.className = styles.panelHost ?? ''
    return element
  })
  const [shown, show] = useState(false)
  const [move] = useState(() => (slot: HTMLElement | null) => {
    slot?.append(container)
    show(slot !== null)
  })
  return (
    <PanelSlotContext value={move}>
      {children}
      {shown && createPortal(<PanelTabs />, container)}
    </PanelSlotContext>
  )
}

/** Marks where the layout shows the panels. Without a slot, they are not rendered at all. */
function PanelSlot() {
  return <div className={styles.panelSlot} ref={use(PanelSlotContext)} />
}
