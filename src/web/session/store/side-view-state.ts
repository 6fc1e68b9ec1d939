import {
  getStoryInsideView,
  getStoryLogsView,
  type StorySideViewSpec,
} from '../../../story/page/side-view.ts'
import { type UiViewState, DEFAULT_PANEL } from './app-state.ts'

type SideViewState = Pick<
  UiViewState,
  'panel' | 'inside' | 'focus' | 'stage' | 'showsNotation' | 'storyKey' | 'serverLog' | 'showsSideView'
>

const PANEL_BY_VIEW: Readonly<Record<string, UiViewState['panel']>> = {
  wal: 'disk',
  logs: 'log',
}

/**
 * Returns the view state that displays a story's `show` directive. Views without a panel of their own use the default
 * panel.
 */
export function sideViewToViewState(shown: StorySideViewSpec): SideViewState {
  const { view, args } = shown
  const opened = getStoryInsideView(shown)
  const logs = getStoryLogsView(shown)
  return {
    panel: PANEL_BY_VIEW[view] ?? DEFAULT_PANEL,
    inside: opened?.member ?? null,
    focus: opened?.focus ?? 'inside',
    stage: view === 'sequence' ? view : logs === null ? 'cluster' : 'logs',
    showsNotation: logs?.notation ?? false,
    storyKey: opened?.key ?? null,
    serverLog: view === 'logs' ? (args[0] ?? null) : null,
    showsSideView: true,
  }
}

/** Returns the words after `show` that display a view, such as `wal n3`. */
export function formatShownView({ inside, focus, stage, showsNotation }: SideViewState): string {
  if (inside !== null) return `${focus} ${inside}`
  return stage !== 'logs' ? stage : showsNotation ? 'terms' : 'log'
}
