import type { WriteCame } from '../../model/claims/claim.ts'
import type { Name } from '../../model/input/input.ts'
import type { ClusterView, Flight, MemberView, RequestView } from '../../model/protocol/view/world.ts'
import type { Explained, Sign } from '../../model/protocol/view/signs.ts'

/** The words of the picture, in the reader's language. The scene knows facts and places; the page brings these. */
export interface SceneTexts {
  /** `term 3` and `t3`. */
  termLong(term: number): string
  termShort(term: number): string
  /** `follower`; `leader, cut off`; `candidate`; `down`. */
  role(member: MemberView, cutOff: boolean): string
  /** `last 3·21 · voted n4`, `2 of 3 votes`, `hears 2 of 5`; '' for none. */
  facts(member: MemberView, heard: number, cluster: Pick<ClusterView, 'leader' | 'voters' | 'quorum'>): string
  /** `commit 8`: said where the dial has no needle for it. */
  commit(index: number): string
  /** What a message is, in two words: `append 22`, `vote refused`; '' for a heartbeat. */
  flight(flight: Flight): string
  dropped: string
  heartbeat: string
  /** What asks for a vote, and what a vote says. */
  vote: string
  yes: string
  no: string
  wall: string
  /** On a disc whose server has no process. */
  down: string
  /** Of one side of a wall: `2 of 3`, `go on`. */
  brace(here: number, of: number, isEnough: boolean): readonly [count: string, does: string]
  /** What the run goes without, the longest words first; none when it keeps every rule. */
  rulesOff: readonly string[]
  client: string
  /** In its place, while its process stands still. */
  stalled: string
  /** How a client is called: the reader is *you*. */
  clientName(name: Name): string
  noRequests: string
  /** `2 wait`: how many requests have no answer, where there is no room for more. */
  waits(requests: number): string
  /** `put a=1`. */
  request(request: RequestView): string
  /** `waiting 0.56 s of 5 s`, `ok, revision 7`, `outcome unknown`. */
  state(request: RequestView, at: number): string
  /** The same in a word, for whoever knows no revisions: `ok`, `waits`, `no answer`. */
  answer(request: RequestView): string
  /** The word of a sign beside the member that shows it, and a line of facts: `votes`, `1 of 5, needs 3`; '' for none. */
  sign(sign: Sign, member: MemberView): readonly [word: string, facts: string]
  /** What a sign means, for a story that brings it: a word, and a line or two under it; '' for none. */
  meaning(sign: Explained): readonly [word: string, more: string]
  /** What became of a write that had no answer, in two lines: `it was committed,` `revision 9`. */
  fate(came: WriteCame): readonly [string, string]
}

/** Those of what moves. */
export type MovingTexts = Pick<
  SceneTexts,
  'flight' | 'dropped' | 'state' | 'heartbeat' | 'vote' | 'yes' | 'no'
>

/** How a member is called aloud: `n2, leader, term 3, log to 22, commit 21`. */
export type MemberLabel = (member: MemberView) => string
