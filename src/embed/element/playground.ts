import type { EtcdScopeAttributes } from './api.d.ts'

/** What an embedded playground shows: the whole cluster, or the inside of one member, whole or by half. */
export type PlaygroundView = NonNullable<EtcdScopeAttributes['view']>

export const PLAYGROUND_VIEWS: readonly PlaygroundView[] = ['cluster', 'wal', 'revisions', 'inside']

/** Returns the name under which a playground's poster and caption are built, as if it were a story with one step. */
export function playgroundPosterName(view: string): string {
  return `playground-${view}`
}
