import type { StorySideViewSpec } from '../../../model/story/side-view.ts'
import type { UiViewState } from './app-state.ts'

type SideViewState = Pick<UiViewState, 'panel' | 'showsDbPages' | 'serverLog' | 'selection' | 'showsSideView'>

const PANEL_BY_VIEW: Readonly<Record<string, UiViewState['panel']>> = {
  keys: 'keys',
  rows: 'keys',
  index: 'keys',
  numbers: 'keys',
  life: 'keys',
  leases: 'keys',
  pages: 'keys',
  tree: 'keys',
  disks: 'disk',
  disk: 'disk',
  members: 'members',
  releases: 'members',
  logs: 'members',
  console: 'console',
}

/**
 * Returns the view state that displays a story's `show` directive. Views without a panel of their own use the Log
 * panel.
 */
export function sideViewToViewState({ view, args }: StorySideViewSpec): SideViewState {
  return {
    panel: PANEL_BY_VIEW[view] ?? 'log',
    showsDbPages: view === 'pages' || view === 'tree',
    serverLog: view === 'logs' ? { member: args[0] ?? null } : null,
    selection: view === 'life' && args[0] !== undefined ? { kind: 'key', key: args[0] } : null,
    showsSideView: true,
  }
}
