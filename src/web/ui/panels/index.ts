import { createElement, use, type ComponentType } from 'react'

import type { PanelId } from '../../session/store/app-state.ts'
import { lazyComponent } from '../kit/lazy-component.tsx'
import { TaskPanelContext } from '../shared/task-panel-context.ts'

/** The component of each panel, by panel id. Each is loaded when its panel is first opened. */
export const PANEL_COMPONENTS: Readonly<Record<PanelId, ComponentType>> = {
  task: TaskPanel,
  disk: lazyComponent(async () => (await import('./disk/DiskPanel.tsx')).DiskPanel),
  log: lazyComponent(async () => (await import('./log/LogPanel.tsx')).LogPanel),
  console: lazyComponent(async () => (await import('./console/ConsolePanel.tsx')).ConsolePanel),
}

/** Renders a panel by its ID. */
export function PanelBody({ id }: { readonly id: PanelId }) {
  return createElement(PANEL_COMPONENTS[id])
}

function TaskPanel() {
  return use(TaskPanelContext)?.body
}
