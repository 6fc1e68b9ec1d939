import { FULL_DETAIL } from '../../../model/protocol/view/layers.ts'
import { EntryStore } from './entry-store.ts'
import type { AppState, ClientFormFields, ViewState, RunState, PlaybackSpeed } from './app-state.ts'
import { PLAYGROUND } from '../route.ts'

export function createInitialAppState(
  view: Partial<ViewState> = {},
  speed: PlaybackSpeed = 'director',
): AppState {
  return {
    route: PLAYGROUND,
    visit: 0,
    run: EMPTY_RUN,
    moment: null,
    playback: { speed, pace: { speed: 0, reason: 'paused' } },
    view: { ...DEFAULT_VIEW, ...view },
    status: { kind: 'loading' },
    notice: null,
  }
}

export const EMPTY_RUN: RunState = {
  epoch: -1,
  recording: null,
  done: 0,
  undoable: false,
  userActions: [],
  redoable: false,
  undone: null,
  lastAction: null,
  frames: [],
  flights: new Map(),
  entries: EntryStore.EMPTY,
  marks: [],
  eventLog: [],
  segments: [],
  simulatedTo: 0,
  seenTo: 0,
  branches: [],
}

export const EMPTY_FORM: ClientFormFields = { verb: 'put', key: '', value: '', to: null }

export const DEFAULT_VIEW: ViewState = {
  panel: 'log',
  serverLog: null,
  selection: null,
  hover: null,
  clientForm: EMPTY_FORM,
  theme: 'auto',
  lang: 'en',
  motion: 'full',
  present: false,
  isTimelineOpen: true,
  detail: FULL_DETAIL,
  simplifiesLessons: true,
  showsSideView: false,
  embed: null,
  invited: true,
  tour: null,
  drill: null,
  showsDbPages: false,
  handout: false,
  shortcuts: true,
  hasPrivateFiles: false,
  isRunPasted: false,
}
