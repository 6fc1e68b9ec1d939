import { assign, setup } from 'xstate'

import type { Name } from '../../../model/input/input.ts'

/** A stage tool that waits for its target. Partition holds the groups picked so far (members in `side` stand apart). */
export type ArmedTool =
  | { readonly kind: 'crash' | 'restart' | 'pause' | 'slow-disk' }
  | { readonly kind: 'cut'; readonly from: Name | null }
  | { readonly kind: 'partition'; readonly side: readonly Name[] }

/** What changes a mode. `docs/modes.md` has the picture. */
export type ModeEvent =
  | { readonly type: 'PLAY' | 'PAUSE' | 'TOGGLE' }
  /** A hand takes the playhead, and lets go of it. */
  | { readonly type: 'SCRUB_START' | 'SCRUB_END' }
  /** The page went out of sight, or came back. */
  | { readonly type: 'HIDE' | 'SHOW' }
  /** The reader did something: the idle clock starts again. */
  | { readonly type: 'SIGN' }
  /** The worker died; a new one shows the same moment. */
  | { readonly type: 'HALT' | 'REVIVE' }
  /** A phone shows the stage's tools, and puts them away. */
  | { readonly type: 'OFFER' | 'FOLD' }
  /** A tool waits for its target, with what was picked so far; it is put down. */
  | { readonly type: 'ARM'; readonly tool: ArmedTool }
  | { readonly type: 'DISARM' }
  /** A form is being filled in; it was sent or left. */
  | { readonly type: 'WRITE' | 'WRITTEN' }
  /** The list of old branches is open; it was closed, by a choice or without one. */
  | { readonly type: 'CHOOSE' | 'CHOSEN' }
  /** Somebody reads what time must wait for: a why-card, the help. Each READ has its LEAVE. */
  | { readonly type: 'READ' | 'LEAVE' }
  /** Another run is being made of this one; each CHANGE has its CHANGED. */
  | { readonly type: 'CHANGE' | 'CHANGED' }

export interface ModeContext {
  /** Not null while a tool is armed. */
  readonly tool: ArmedTool | null
  readonly readers: number
  readonly changes: number
}

/** Read by the compiler only. */
const TYPES = {} as { context: ModeContext; events: ModeEvent; tags: 'held' | 'changing' }

/**
 * What the regions of the modes are written in. `held`: the reader is busy, and a playing page waits and says so.
 * `changing`: the playhead waits for another run, so that it sees nothing of the one that goes.
 */
export const modes = setup({
  types: TYPES,
  guards: {
    isLastReader: ({ context }) => context.readers === 1,
    isLastChange: ({ context }) => context.changes === 1,
  },
  actions: {
    takeTool: assign({ tool: ({ context, event }) => (event.type === 'ARM' ? event.tool : context.tool) }),
    dropTool: assign({ tool: null }),
    addReader: assign({ readers: ({ context }) => context.readers + 1 }),
    dropReader: assign({ readers: ({ context }) => context.readers - 1 }),
    addChange: assign({ changes: ({ context }) => context.changes + 1 }),
    dropChange: assign({ changes: ({ context }) => context.changes - 1 }),
  },
})
