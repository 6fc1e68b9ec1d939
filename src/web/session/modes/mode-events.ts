import { assign, setup } from 'xstate'

/** Events of the modes state machine. See the diagram in `docs/modes.md`. */
export type UiModeEvent =
  | { readonly type: 'PLAY' | 'PAUSE' | 'TOGGLE' }
  /** The user starts or stops dragging the playhead. */
  | { readonly type: 'SCRUB_START' | 'SCRUB_END' }
  /** The tab was hidden or became visible again. */
  | { readonly type: 'HIDE' | 'SHOW' }
  /** User activity, which resets the idle timer. */
  | { readonly type: 'ACTIVITY' }
  /** The worker crashed, or a new worker has restored the same moment. */
  | { readonly type: 'HALT' | 'RESTART' }
  /** The client form is opened, or was sent or dismissed. */
  | { readonly type: 'OPEN_FORM' | 'CLOSE_FORM' }
  /**
   * Content that holds playback, such as a why-card or the help, is opened or closed. Each `HOLD` needs a matching
   * `LEAVE`.
   */
  | { readonly type: 'HOLD' | 'LEAVE' }
  /** A change to the run has started or finished. Each `CHANGE` needs a matching `CHANGED`. */
  | { readonly type: 'CHANGE' | 'CHANGED' }

interface UiModesMachineContext {
  readonly holds: number
  readonly changes: number
}

/** Type-only placeholder for XState. */
const TYPES = {} as { context: UiModesMachineContext; events: UiModeEvent; tags: 'held' | 'changing' }

/**
 * Shared XState setup for the regions of the modes machine. The `held` tag suspends playback while the user is busy.
 * The `changing` tag suspends it while the run is being replaced.
 */
export const uiModesMachineSetup = setup({
  types: TYPES,
  guards: {
    isLastReader: ({ context }) => context.holds === 1,
    isLastChange: ({ context }) => context.changes === 1,
  },
  actions: {
    addReader: assign({ holds: ({ context }) => context.holds + 1 }),
    dropReader: assign({ holds: ({ context }) => context.holds - 1 }),
    addChange: assign({ changes: ({ context }) => context.changes + 1 }),
    dropChange: assign({ changes: ({ context }) => context.changes - 1 }),
  },
})
