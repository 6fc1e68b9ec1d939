import { modes } from './mode-events.ts'

/** The stage's tools: put away, shown by a phone, or one of them armed and waiting for its target. */
export const tool = modes.createStateConfig({
  initial: 'away',
  on: { ARM: { target: '.armed', actions: 'takeTool' } },
  states: {
    away: { on: { OFFER: 'offered' } },
    offered: { on: { FOLD: 'away' } },
    armed: { tags: 'held', exit: 'dropTool', on: { DISARM: 'away' } },
  },
})

/** A request that is being written. */
export const form = modes.createStateConfig({
  initial: 'closed',
  states: {
    closed: { on: { WRITE: 'writing' } },
    writing: { tags: 'held', on: { WRITTEN: 'closed' } },
  },
})

/** An old branch that is being chosen from the list. */
export const branch = modes.createStateConfig({
  initial: 'chosen',
  states: {
    chosen: { on: { CHOOSE: 'choosing' } },
    choosing: { tags: 'held', on: { CHOSEN: 'chosen' } },
  },
})

/** Whoever reads an answer or the help has the time for it. */
export const reader = modes.createStateConfig({
  initial: 'watching',
  states: {
    watching: { on: { READ: { target: 'reading', actions: 'addReader' } } },
    reading: {
      tags: 'held',
      on: {
        READ: { actions: 'addReader' },
        LEAVE: [
          { guard: 'isLastReader', target: 'watching', actions: 'dropReader' },
          { actions: 'dropReader' },
        ],
      },
    },
  },
})

/** Whether the run that is shown stands, or another one is being made of it. */
export const run = modes.createStateConfig({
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
