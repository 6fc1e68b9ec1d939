import { createContext, use, type ReactNode, useState } from 'react'
import { createPortal } from 'react-dom'

import { useT } from '../i18n/use-t.ts'
import { useApp } from '../session/session-context.tsx'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { TaskPanelContext } from '../ui/kit/task-panel-context.ts'
import { PanelTabs } from '../ui/panels/PanelTabs.tsx'
import { selectHasCluster } from './has-cluster.ts'
import styles from './MainLayout.module.css'
import { LazyAuthoringPanel, useAuthoringMode } from './use-authoring-mode.ts'

const InspectPanel = lazyComponent(
  async () => (await import('../ui/panels/inspect/InspectPanel.tsx')).InspectPanel,
)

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
  const t = useT()
  const mode = useAuthoringMode()
  const [isInspecting, hasCluster] = useApp((state) => [
    state.route.page === 'inspect',
    selectHasCluster(state),
  ])
  const inherited = use(TaskPanelContext)
  const task = isInspecting
    ? { title: t('panel.inspect'), body: <InspectPanel /> }
    : mode === null
      ? inherited
      : { title: t(`panel.${mode}`), body: <LazyAuthoringPanel mode={mode} /> }
  const [shown, show] = useState(false)
  const [move] = useState(() => (slot: HTMLElement | null) => {
    slot?.append(container)
    show(slot !== null)
  })
  return (
    <PanelSlotContext value={move}>
      {children}
      {shown &&
        createPortal(
          <TaskPanelContext value={task}>
            <PanelTabs isTaskOnly={!hasCluster} />
          </TaskPanelContext>,
          container,
        )}
    </PanelSlotContext>
  )
}

/** Marks where the layout shows the panels. Without a slot, they are not rendered at all. */
export function PanelSlot() {
  return <div className={styles.panelSlot} ref={use(PanelSlotContext)} />
}
