import { uiModesMachineSetup } from './mode-events.ts'

/** State of the stage tools: idle, or one tool armed and waiting for its target. */
export const stageToolStateNode = uiModesMachineSetup.createStateConfig({
  initial: 'away',
  on: { ARM: { target: '.armed', actions: 'takeTool' } },
  states: {
    away: {},
    armed: { tags: 'held', exit: 'dropTool', on: { DISARM: 'away' } },
  },
})

/** State of the client form. Playback is held while it is open. */
export const clientFormStateNode = uiModesMachineSetup.createStateConfig({
  initial: 'closed',
  states: {
    closed: { on: { OPEN_FORM: 'writing' } },
    writing: { tags: 'held', on: { CLOSE_FORM: 'closed' } },
  },
})

/** Counts open why-cards and dialogs, and holds playback while there are any. */
export const playbackHoldStateNode = uiModesMachineSetup.createStateConfig({
  initial: 'watching',
  states: {
    watching: { on: { HOLD: { target: 'reading', actions: 'addReader' } } },
    reading: {
      tags: 'held',
      on: {
        HOLD: { actions: 'addReader' },
        LEAVE: [
          { guard: 'isLastReader', target: 'watching', actions: 'dropReader' },
          { actions: 'dropReader' },
        ],
      },
    },
  },
})

/** Counts pending changes to the run, and suspends playback while there are any. */
export const pendingRunChangeStateNode = uiModesMachineSetup.createStateConfig({
  initial: 'standing',
  states: {
    standing: { on: { CHANGE: { target: 'changing', actions: 'addChange' } } },
    changing: {
      tags: 'changing',
      on: {
        CHANGE: { actions: 'addChange' },
        CHANGED: [
          { guard: 'isLastChange', target: 'standing', actions: 'dropChange' },
          { actions: 'dropChange' },
        ],
      },
    },
  },
})
