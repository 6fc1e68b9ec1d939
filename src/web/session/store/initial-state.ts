import { EVERYTHING } from '../../../model/protocol/view/signs.ts'
import { EntryTexts } from './entry-texts.ts'
import type { AppState, ClientFormFields, ViewState, RunState, SpeedChoice } from './app-state.ts'
import { PLAYGROUND } from '../route.ts'

/** What the page knows before the worker said anything. */
export function initialState(view: Partial<ViewState> = {}, speed: SpeedChoice = 'director'): AppState {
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
  acts: [],
  redoable: false,
  undone: null,
  lastAction: null,
  frames: [],
  flights: new Map(),
  entries: EntryTexts.NONE,
  marks: [],
  chronicle: [],
  segments: [],
  simulatedTo: 0,
  seenTo: 0,
  branches: [],
}

export const EMPTY_FORM: ClientFormFields = { verb: 'put', key: '', value: '', to: null }

export const DEFAULT_VIEW: ViewState = {
  lens: 'log',
  serverLog: null,
  selection: null,
  hover: null,
  clientForm: EMPTY_FORM,
  theme: 'auto',
  lang: 'en',
  motion: 'full',
  present: false,
  tape: true,
  shown: EVERYTHING,
  plainLessons: true,
  subject: false,
  embed: null,
  invited: true,
  opening: null,
  drill: null,
  pages: false,
  handout: false,
  shortcuts: true,
  privateOpen: false,
  isRunPasted: false,
}
