/**
 * The types of `window.etcdscope` and of `<etcd-scope>`, as the package has them. The page's own code is written against this file, so
 * it says what the page does. `docs/embed.md` explains the calls; `docs/stability.md` says what may change.
 */

/** `window.etcdscope`: the page by script. Promises reject with one sentence when the page refuses. */
export interface Etcdscope {
  readonly version: string
  /** The cluster stands, and so does the scene or the lesson that the address names. */
  ready(): Promise<void>
  /** The moment shown. */
  state(): MomentSnapshot
  /** One line of lab script, at the moment shown. `watch`: the reader sees it happen, and the answer comes when it has been shown. */
  act(line: string, how?: { readonly watch?: boolean }): Promise<PrintedLine>
  /** `speed`: simulated seconds a second, from 0.001 to 100, or as the director chooses. */
  play(speed?: Speed): void
  pause(): void
  /** `n`: so many steps, backward below 0; one without it. `unit`: an event without it. */
  step(n?: number, unit?: StepUnit): Promise<void>
  undo(): Promise<void>
  show(view: ShowView): void
  /** A moment, `12.480s`, or a landmark, `next election`, `previous commit`. */
  seek(at: string): Promise<void>
  load(source: LoadSource): Promise<void>
  recording(): Recording
  /** Of all that the run did up to the moment shown: equal for equal runs of one version. */
  traceHash(): string
  /** The address of the moment shown. */
  link(): string
  /** Gives what ends the listening. */
  on<K extends ApiEvent['event']>(event: K, listener: (e: ApiEventOf<K>) => void): () => void
}

export type Speed = 'director' | number
export type StepUnit = 'sentence' | 'event' | 'message'

/** How a line of lab script ended, as a shell would tell it. */
export interface PrintedLine {
  readonly stdout: string
  readonly stderr: string
  readonly exit: number
}

export interface ShowView {
  readonly lens?: string
  readonly select?: string
  readonly theme?: string
  readonly lang?: string
  readonly present?: boolean
}

/** One of scene, lesson and exercise; or a recording, a seed or a script, also a seed with a script. */
export interface LoadSource {
  readonly scene?: string
  readonly lesson?: string
  readonly exercise?: string
  /** Of the scene or the lesson, from 1 as in an address. */
  readonly step?: number
  /** As `recording()` gave it, or read from a file. */
  readonly recording?: unknown
  readonly seed?: number
  readonly script?: string
}

/** A whole run as plain data. What is in it may change: keep it, and give it back to `load`. */
export interface Recording {
  readonly version: number
  readonly seed: number
  readonly config: object
  readonly inputs: readonly object[]
}

/** The moment shown, as plain data: what `etcdscope run --json` prints, and what only a page has. */
export interface MomentSnapshot {
  readonly seed: number
  readonly at: string
  readonly events: number
  readonly traceHash: string
  readonly leader: string | null
  readonly term: number
  readonly revision: number
  readonly members: readonly MemberSnapshot[]
  readonly violations: readonly {
    readonly claim: string
    readonly at: string
    readonly rule: string | null
  }[]
  readonly rulesOff: readonly string[]
  readonly died: readonly { readonly member: string; readonly at: string; readonly line: string }[]
  readonly client: readonly ClientLine[]
  readonly playing: boolean
  readonly speed: Speed
  readonly lesson: string | null
  /** Of the scene, lesson or exercise that is open, from 1. */
  readonly step: number | null
  readonly selection: string | null
  readonly inFlight: readonly FlightSnapshot[]
  readonly narration: string
}

export interface MemberSnapshot {
  readonly name: string
  readonly id: string
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'down'
  readonly alive: boolean
  readonly term: number
  readonly commit: number
  readonly applied: number
  readonly lastIndex: number
  readonly revision: number
}

/** A line that was given to `act`, and how it ended. */
export interface ClientLine extends PrintedLine {
  readonly line: string
}

/** A message on its way. */
export interface FlightSnapshot {
  readonly id: number
  readonly type: string
  readonly from: string
  readonly to: string
  readonly sentAt: string
  readonly arrivesAt: string
}

export type ApiEvent =
  | { readonly event: 'ready' }
  | { readonly event: 'step'; readonly at: string; readonly traceHash: string }
  | { readonly event: 'election'; readonly leader: string; readonly term: number; readonly at: string }
  | { readonly event: 'commit'; readonly leader: string; readonly index: number; readonly at: string }
  | { readonly event: 'violation'; readonly claim: string; readonly at: string }
  /** The reader came to another step of a lesson. */
  | { readonly event: 'lessonStep'; readonly lesson: string; readonly step: number }
  | { readonly event: 'selection'; readonly selection: string | null }
  | { readonly event: 'error'; readonly message: string }
export type ApiEventOf<K extends ApiEvent['event']> = Extract<ApiEvent, { event: K }>

/** What can be asked of a frame, too: by `postMessage`, or as a method of `<etcd-scope>`. */
export type Call = Exclude<keyof Etcdscope, 'version' | 'on'>

/** `<etcd-scope>`: its calls wait until the cluster is there, and bring it when it is not. */
export type EtcdScopeElement = HTMLElement & {
  readonly [K in Call]: (...args: Parameters<Etcdscope[K]>) => Promise<Awaited<ReturnType<Etcdscope[K]>>>
}

/** The attributes of `<etcd-scope>` beside those that every element has. */
export interface EtcdScopeAttributes {
  scene?: string
  /** One of the bugs that etcd had, `stale-read`: its story, behind a card that names the releases. */
  bug?: string
  lesson?: string
  exercise?: string
  step?: string | number
  /** A story of your own: the address of its Markdown file. */
  src?: string
  href?: string
  /** What is selected: `member:n2`. */
  select?: string
  /** Of etcd, for a run that `href` begins anew: `3.6`. */
  release?: string
  parts?: string
  controls?: 'none' | 'play' | 'full'
  lock?: 'act' | 'seek' | '1'
  signs?: 'all'
  theme?: 'paper' | 'night'
  lang?: string
  load?: 'near' | 'now'
  ratio?: string
  poster?: string
}

type NewsEvents = { [K in ApiEvent['event'] as `etcdscope:${K}`]: CustomEvent<ApiEventOf<K>> }

declare global {
  interface Window {
    /** Only in the page of etcdscope itself, and so in a frame of your own origin. */
    readonly etcdscope?: Etcdscope
  }
  interface HTMLElementTagNameMap {
    'etcd-scope': EtcdScopeElement
  }
  /** They bubble: whoever listens at the document hears all clusters of the page. */
  interface GlobalEventHandlersEventMap extends NewsEvents {}
}
