import { createElement, Fragment, use, type ComponentType } from 'react'

import type { PanelId } from '../../session/store/panels.ts'
import { lazyComponent } from '../kit/lazy-component.tsx'
import { TaskPanelContext } from '../kit/task-panel-context.ts'
import { listFeatures } from '../../session/features.ts'

/** The component of each panel, by panel id. Each is loaded when its panel is first opened. */
const CORE_PANELS: Readonly<Partial<Record<PanelId, ComponentType>>> = {
  task: TaskPanel,
  disk: lazyComponent(async () => (await import('./disk/DiskPanel.tsx')).DiskPanel),
  keys: lazyComponent(async () => (await import('./keys/KeysPanel.tsx')).KeysPanel),
  members: lazyComponent(async () => (await import('./members/MembersPanel.tsx')).MembersPanel),
  console: lazyComponent(async () => (await import('./console/ConsolePanel.tsx')).ConsolePanel),
}

/** Returns a panel's component, or undefined if it belongs to a feature that is not installed. */
export function getPanelComponent(id: PanelId): ComponentType | undefined {
  return CORE_PANELS[id] ?? listFeatures().flatMap(({ panels }) => panels?.[id] ?? [])[0]
}

/** Renders a panel by its ID. */
export function PanelBody({ id }: { readonly id: PanelId }) {
  return createElement(getPanelComponent(id) ?? Fragment)
}

function TaskPanel() {
  return use(TaskPanelContext)?.body
}
