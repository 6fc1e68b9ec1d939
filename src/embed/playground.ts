import type { EtcdScopeAttributes } from './api.d.ts'

/** The view of an embedded playground: the cluster, its logs, or one member's cutaway, in full or only its WAL or revisions. */
export type PlaygroundView = NonNullable<EtcdScopeAttributes['view']>

export const PLAYGROUND_VIEWS: readonly PlaygroundView[] = ['cluster', 'logs', 'wal', 'revisions', 'inside']

/** Returns the name under which a playground's poster and caption are built, as if it were a story with one step. */
export function playgroundPosterName(view: string): string {
  return `playground-${view}`
}

/** Like `playgroundPosterName`, for a demo. */
export function demoPosterName(id: string): string {
  return `demo-${id}`
}
