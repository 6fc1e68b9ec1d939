import { createElement, use, type ComponentType } from 'react'

import type { PanelId } from '../../session/store/app-state.ts'
import { TaskPanelContext } from '../shared/task-panel-context.ts'
import { DiskPanel } from './disk/DiskPanel.tsx'
import { LogPanel } from './log/LogPanel.tsx'
import { ConsolePanel } from './console/ConsolePanel.tsx'

/** The component of each panel, by panel id. */
const PANEL_COMPONENTS: Readonly<Record<PanelId, ComponentType>> = {
  task: TaskPanel,
  disk: DiskPanel,
  'server-log': LogPanel,
  console: ConsolePanel,
}

/** Renders a panel by its ID. */
export function PanelBody({ id }: { readonly id: PanelId }) {
  return createElement(PANEL_COMPONENTS[id])
}

function TaskPanel() {
  return use(TaskPanelContext)?.body
}
