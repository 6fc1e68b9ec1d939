/**
 * How telling an event is, most telling first: while a run plays, its sentence cuts in on those below it (docs/pacing.md). Of `commit`,
 * what a write is all about, the answer comes a moment later, and can wait.
 */
export const RANKS = [
  'violation',
  'action',
  'refusal',
  'election',
  'change',
  'commit',
  'readers-write',
  'candidacy',
  'other',
] as const
export type Rank = (typeof RANKS)[number]

/** All that is decided of one kind of trace event, but for its words (`i18n/say`) and the check of what they claim (`tests/support/claims`). */
export type EventSpec<E> = Drawn<E> | Said<E> | News<E>

export type EventTable<Facts extends { readonly kind: string }> = {
  readonly [K in Facts['kind']]: EventSpec<Extract<Facts, { readonly kind: K }>>
}

/** The picture and the lenses show it. */
interface Drawn<E> extends Everywhere<E> {
  readonly learnt: 'drawn'
}

/** A sentence tells of it. */
interface Said<E> extends Everywhere<E> {
  readonly learnt: 'said'
  /** null: it has no sentence, or one for the list of all events alone. What the reader did is told by what came of it, in the same step. */
  readonly rank: Rank | null | ((event: E) => Rank | null)
  readonly why?: Why<E>
}

/** Nobody's hand did it, and it changes what one can do with the cluster: it has a sentence, an answer to *why?*, and stands on the tape. */
interface News<E> extends Omit<Said<E>, 'learnt'> {
  readonly learnt: 'news'
  readonly why: Why<E>
  readonly mark: {
    /** An SVG path around 0,0, six units each way. */
    readonly sign: string
    /** What a client or the reader asked for stands there as an Input. */
    readonly when?: (event: E) => boolean
  }
}

interface Everywhere<E> {
  /**
   * The fields that say what the run *does*, in the order in which they are hashed: what a stranger could see with a hand on the machines
   * (processes, messages and their fate, what is on a disk and since when, what clients ask and read), and the state that figure 2 of the
   * Raft paper gives a server. null: it is only *told* of the run, as are reasons, counts of votes, and what a leader thinks of its
   * followers: a new one leaves every recording's hash alone. Other fields here change them all; `tests/recordings` says when that is
   * allowed.
   */
  readonly hashed: readonly Exclude<keyof E, 'kind'>[] | null
  /** Whether it stands in the list of all events; left out: always. */
  readonly isListed?: (event: E) => boolean
}

/** *Why?* can be asked, and `why/explain.ts` answers. */
interface Why<E> {
  /** Left out: always. */
  readonly when?: (event: E) => boolean
  /** The guide's scene that stages the rule behind it; null where none does. */
  readonly scene: string | null | ((event: E) => string | null)
}
