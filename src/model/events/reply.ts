/** What a reply means, for the words that describe it. Its `text` is only for display. */
export interface ReplyFacts {
  /** Set if a plain "ok" would mislead. */
  readonly finding?: ReplyFinding
  /** Set if the request failed, or a watch was canceled, for one of the reasons that have their own words. */
  readonly failure?: ReplyFailure
}

/** The news in a successful reply. */
export type ReplyFinding =
  /** The distinct types of the active alarms, such as `NOSPACE`. Empty if there are none. */
  | { readonly kind: 'alarms'; readonly alarms: readonly string[] }
  | { readonly kind: 'leases'; readonly count: number }
  | { readonly kind: 'lease-left'; readonly seconds: number }
  | { readonly kind: 'lease-expired' | 'no-keys' | 'nothing-deleted' | 'auth-on' | 'auth-off' }
  | { readonly kind: 'first-in-line' | 'queued' }
  /** What a member's status says about the leader. */
  | { readonly kind: 'leader' | 'not-leader' | 'no-leader' }
  /** A transaction took its else branch, which may be empty. `isKeyMissing` is set if it compared the value of a missing key. */
  | { readonly kind: 'condition-failed'; readonly hasElse: boolean; readonly isKeyMissing: boolean }

export type ReplyFailure =
  /** The client canceled the request, as with Ctrl-C. */
  | 'interrupted'
  /** The member gave up before the client's own deadline. */
  | 'server-timeout'
  | 'compacted'
  | 'future-revision'
  | 'no-space'
