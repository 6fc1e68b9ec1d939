import {
  getStoryInsideView,
  getStoryLogsView,
  type StorySideViewSpec,
  getStoryView,
} from '../../../story/page/side-view.ts'
import { type UiViewState, DEFAULT_PANEL } from './app-state.ts'

type SideViewState = Pick<
  UiViewState,
  'panel' | 'stage' | 'showsNotation' | 'storyKey' | 'serverLog' | 'showsSideView'
>

const PANEL_BY_VIEW: Readonly<Record<string, UiViewState['panel']>> = {
  wal: 'disk',
  'server-log': 'server-log',
}

/**
 * Returns the view state that displays a story's `show` directive. Views without a panel of their own use the default
 * panel.
 */
export function sideViewToViewState(shown: StorySideViewSpec): SideViewState {
  const { view, args } = shown
  return {
    panel: PANEL_BY_VIEW[view] ?? DEFAULT_PANEL,
    stage: getStoryView(shown),
    showsNotation: getStoryLogsView(shown)?.notation ?? false,
    storyKey: getStoryInsideView(shown)?.key ?? null,
    serverLog: view === 'server-log' ? (args[0] ?? null) : null,
    showsSideView: true,
  }
}

/** Returns the words after `show` that display a view, such as `wal n3`. */
export function formatShownView({ stage: { kind, member }, showsNotation }: SideViewState): string {
  if (member !== null) return `${kind} ${member}`
  return kind === 'logs' && showsNotation ? 'terms' : kind
}
