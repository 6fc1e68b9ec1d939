/**
 * How one kind of trace event is hashed and presented. Its text lives in `i18n/<lang>/*-captions.ts`, and its checker in
 * `tests/support/claims`.
 */
export type TraceEventSpec<E> = DrawnEventSpec<E> | CaptionedEventSpec<E>

export type TraceEventSpecTable<Events extends { readonly kind: string }> = {
  readonly [K in Events['kind']]: TraceEventSpec<Extract<Events, { readonly kind: K }>>
}

/** Spec of an event that appears on the stage and in panels but has no caption. */
interface DrawnEventSpec<E> extends BaseEventSpec<E> {
  readonly display: 'drawn'
}

/** Spec of an event that has a caption. */
interface CaptionedEventSpec<E> extends BaseEventSpec<E> {
  readonly display: 'captioned'
  readonly why?: WhyCardSpec<E>
}

interface BaseEventSpec<E> {
  /**
   * The fields included in the trace hash, in order. They cover externally observable behavior (processes, messages and
   * their fate, disk contents and timing, client requests and responses) and the server state of Figure 2 in the Raft
   * paper. Null marks an informational event, such as a reason, a vote tally or follower progress; adding one leaves
   * all hashes unchanged. Changing these fields changes every recording's hash; `tests/recordings` says when that is
   * allowed.
   */
  readonly hashed: readonly Exclude<keyof E, 'kind'>[] | null
  /** Whether the event is notable (see `isNotableEvent`). Defaults to always. */
  readonly isNotable?: (event: E) => boolean
}

/** Marks an event as having a why-card, which `explain/explain.ts` builds. */
interface WhyCardSpec<E> {
  /** Whether this particular event has a why-card. Defaults to always. */
  readonly when?: (event: E) => boolean
  /** The page name of the scene or lesson that demonstrates the rule behind the event, or null if there is none. */
  readonly scene: string | null | ((event: E) => string | null)
}
