import { assign, setup } from 'xstate'

/** Events of the modes state machine. See the diagram in `docs/modes.md`. */
export type UiModeEvent =
  /** With `onlyFor`, a paused run plays only until those lines have ended. */
  | { readonly type: 'PLAY'; readonly onlyFor?: 'console' | 'script' }
  /** `isByUser` marks the user's own pause, which an action does not end. */
  | { readonly type: 'PAUSE'; readonly isByUser?: boolean }
  /** A story is opened. The user's pause was meant for the run before it, and becomes the page's own. */
  | { readonly type: 'FORGET_PAUSE' }
  /** The user starts or stops dragging the playhead. */
  | { readonly type: 'SCRUB_START' | 'SCRUB_END' }
  /** The tab was hidden or became visible again. */
  | { readonly type: 'HIDE' | 'SHOW' }
  /** User interaction, which resets the idle timer. */
  | { readonly type: 'INTERACTION' }
  /** The worker crashed, or a new worker has restored the same moment. */
  | { readonly type: 'HALT' | 'RESTART' }
  /** The client form is opened, or was sent or dismissed. */
  | { readonly type: 'OPEN_FORM' | 'CLOSE_FORM' }
  /**
   * Content that holds playback, such as a why-card or the help, is opened or closed. Each `HOLD` needs a matching
   * `LEAVE`.
   */
  | { readonly type: 'HOLD' | 'LEAVE' }

interface UiModesMachineContext {
  readonly holds: number
  /** The `onlyFor` of the last `PLAY`. */
  readonly playsOnlyFor: 'console' | 'script' | null
  /** Whether the user has paused since the last `PLAY` that was not `onlyFor` some lines, and since the last `FORGET_PAUSE`. */
  readonly isPausedByUser: boolean
}

/** Type-only placeholder for XState. */
const TYPES = {} as { context: UiModesMachineContext; events: UiModeEvent; tags: 'held' }

/**
 * Shared XState setup for the regions of the modes machine. The `held` tag suspends playback while the user is busy.
 */
export const uiModesMachineSetup = setup({
  types: TYPES,
  guards: {
    isLastReader: ({ context }) => context.holds === 1,
  },
  actions: {
    addReader: assign({ holds: ({ context }) => context.holds + 1 }),
    dropReader: assign({ holds: ({ context }) => context.holds - 1 }),
    recordPlay: assign({
      playsOnlyFor: ({ event }) => (event.type === 'PLAY' ? (event.onlyFor ?? null) : null),
      // The run is paused again once those lines have ended.
      isPausedByUser: ({ context, event }) =>
        context.isPausedByUser && event.type === 'PLAY' && event.onlyFor !== undefined,
    }),
    forgetPause: assign({ isPausedByUser: false }),
    recordPause: assign({
      isPausedByUser: ({ context, event }) =>
        context.isPausedByUser || (event.type === 'PAUSE' && event.isByUser === true),
    }),
  },
})
