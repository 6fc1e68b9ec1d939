import type { WriteOutcome } from '../../model/claims/claim.ts'
import type { Name } from '../../model/input/input.ts'
import type { ClusterView, Flight, MemberView, ClientRequestView } from '../../model/protocol/view/world.ts'
import type { CalloutTarget, StageLayer } from '../../model/protocol/view/layers.ts'

/** Localized texts for the stage. The UI supplies them, so scene code deals only with data and geometry. */
export interface StageTexts {
  /** Formats a term: `term 3` in the long form and `t3` in the short one. */
  termLong(term: number): string
  termShort(term: number): string
  /** Formats a member's role: `follower`, `leader, cut off`, `candidate`, `down`. */
  role(member: MemberView, cutOff: boolean): string
  /**
   * Formats the details line of a member label, such as `last 3·21 · voted n4` or `2 of 3 votes`. Empty if there is
   * none.
   */
  details(
    member: MemberView,
    heard: number,
    cluster: Pick<ClusterView, 'leader' | 'voters' | 'quorum'>,
  ): string
  /** Formats a commit index, such as `commit 8`, for when it is outside the glyph's log window. */
  commit(index: number): string
  /** Returns a short label for a message, such as `append 22` or `vote refused`. Empty for a heartbeat. */
  flight(flight: Flight): string
  dropped: string
  heartbeat: string
  /** Labels for a vote request and its two possible responses. */
  vote: string
  yes: string
  no: string
  partition: string
  /** Label on the disc of a member whose process is not running. */
  down: string
  /** Returns the labels for one side of a partition: its size (`2 of 3`) and whether it can proceed (`go on`). */
  brace(here: number, of: number, isEnough: boolean): readonly [count: string, does: string]
  /** Text variants that name the disabled safety rules, longest first. Empty if no rule is off. */
  rulesOff: readonly string[]
  client: string
  /** Label that replaces "client" on a card while that client is stalled. */
  stalled: string
  /** Returns a client's display name, which is "you" for the user. */
  clientName(name: Name): string
  noRequests: string
  /** Formats the number of pending requests for a compact chip, such as `2 wait`. */
  waits(requests: number): string
  /** Formats a request, such as `put a=1`. */
  request(request: ClientRequestView): string
  /** Formats a request's status: `waiting 0.56 s of 5 s`, `ok, revision 7`, `outcome unknown`. */
  state(request: ClientRequestView, at: number): string
  /** Formats a request's status for beginners, without revisions: `ok`, `waits`, `no answer`. */
  simpleState(request: ClientRequestView): string
  /**
   * Returns the callout for a layer on a member: a name and a details line, such as `votes` and `1 of 5, needs 3`.
   * Either may be empty.
   */
  layerCallout(layerCallout: StageLayer, member: MemberView): readonly [word: string, facts: string]
  /**
   * Returns the annotation with which a story introduces a stage element: a name and up to two lines of explanation.
   * Either may be empty.
   */
  annotation(layerCallout: CalloutTarget): readonly [word: string, more: string]
  /**
   * Formats the eventual outcome of a write that got no response, in two lines: `it was committed,` and `revision 9`.
   */
  writeOutcome(outcome: WriteOutcome): readonly [string, string]
}

export type StageAnimationTexts = Pick<
  StageTexts,
  'flight' | 'dropped' | 'state' | 'heartbeat' | 'vote' | 'yes' | 'no'
>

/** Returns a member's accessible name, such as `n2, leader, term 3, log to 22, commit 21`. */
export type MemberAriaLabelFn = (member: MemberView) => string
