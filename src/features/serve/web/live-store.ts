import { create } from 'zustand'

/** The part of a live session that components show. */
export interface LiveState {
  readonly connection: 'connecting' | 'open' | 'disconnected' | 'ended'
  /** How far the page has replayed the past, or null if it is not doing so. */
  readonly percent: number | null
  /** Whole seconds by which the playhead trails the cluster, or 0 while it counts as live. */
  readonly secondsBehind: number
  readonly endpoints: string
  readonly refusedCalls: number
  readonly isTooLong: boolean
  /** Null until the session is open. */
  readonly controls: { goLive(): void } | null
}

export const useLiveStore = create<LiveState>(() => ({
  connection: 'connecting',
  percent: null,
  secondsBehind: 0,
  endpoints: '',
  refusedCalls: 0,
  isTooLong: false,
  controls: null,
}))
