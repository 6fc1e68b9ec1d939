import { EMPTY_ACTIVITY_LOG } from '../../../model/activities/activity.ts'
import { MAX_RUN_MICROS } from '../../../model/position.ts'
import { NO_BRANCHES } from '../../../model/protocol/messages.ts'
import { FULL_DETAIL_LEVEL } from '../../../model/frames/layers.ts'
import { LogEntryStore } from './entry-store.ts'
import type { PlaybackSpeed } from '../../../playback/playhead.ts'
import {
  type AppState,
  type ClientFormFields,
  type UiViewState,
  type RunState,
  DEFAULT_PANEL,
} from './app-state.ts'
import { PLAYGROUND_ROUTE } from '../pages/route.ts'
import { CLUSTER_VIEW } from '../../../model/view.ts'

export function createInitialAppState(
  view: Partial<UiViewState> = {},
  speed: PlaybackSpeed = 'auto',
  isLive = false,
): AppState {
  return {
    route: PLAYGROUND_ROUTE,
    visit: 0,
    run: { ...EMPTY_RUN_STATE, isLive },
    moment: null,
    playback: { speed, currentSpeed: { speed: 0, reason: 'paused' } },
    view: { ...DEFAULT_VIEW_STATE, ...view },
    status: { kind: 'loading' },
    isOpeningUrl: false,
    kept: { id: '', origin: 'new', hasOwnRun: false },
    notice: null,
    progress: null,
  }
}

const EMPTY_RUN_STATE: Omit<RunState, 'isLive'> = {
  epoch: -1,
  version: 0,
  recording: null,
  maxMicros: MAX_RUN_MICROS,
  undoable: false,
  userActions: [],
  branches: NO_BRANCHES,
  actionViews: new Map(),
  redoable: false,
  hasLeftBranch: false,
  undone: null,
  lastAction: null,
  frames: [],
  flights: new Map(),
  entries: LogEntryStore.EMPTY,
  markers: [],
  serverLogLines: [],
  activities: EMPTY_ACTIVITY_LOG,
  storage: [],
  reportedMember: null,
  simulatedTo: 0,
  earliestAt: 0,
  seenTo: 0,
  leftRuns: [],
}

const EMPTY_CLIENT_FORM: ClientFormFields = { verb: 'put', key: '', value: '', to: null }

export const DEFAULT_VIEW_STATE: UiViewState = {
  stage: CLUSTER_VIEW,
  showsNotation: false,
  logsEnd: null,
  stretch: null,
  pointedRow: null,
  isListOpen: false,
  storyKey: null,
  line: null,
  slash: null,
  panel: DEFAULT_PANEL,
  serverLog: null,
  selection: null,
  hover: null,
  clientForm: EMPTY_CLIENT_FORM,
  theme: 'auto',
  lang: 'en',
  motion: 'full',
  present: false,
  isDetailsOpen: false,
  detail: FULL_DETAIL_LEVEL,
  simplifiesLessons: true,
  showsSideView: false,
  embed: null,
  showsFirstActionHint: true,
  storyDialog: null,
  slide: null,
}
