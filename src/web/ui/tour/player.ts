import { END_OF_INSTANT, type Pos } from '../../../model/position.ts'
import { READER } from '../../../model/input/client-name.ts'
import type { Name } from '../../../model/input/input.ts'
import { moves } from '../../session/machines/modes.ts'
import type { Session } from '../../session/session.ts'
import type { AppState } from '../../session/store/app-state.ts'
import { formOf, nextChange, nowOf, type NextTelling } from './now.ts'
import { showAll } from './show-all.ts'
import { CALM, tell, type Telling, type TellingId } from './telling.ts'

const TICK_MS = 100
/** Once a sentence was read, the run comes to the next one about so soon. */
const SOON_MS = 350
const SLOWEST = 0.0005
/** Everything is said, and nobody knows yet when there is more. */
const WAITING = 0.25
/** Faster than the worker tells single steps nobody could see one. */
const FASTEST = 1
/** So far the worker runs ahead of a playhead that stands still, at least, in µs. */
const KNOWN_AHEAD = 900_000
/** What the page offers to write, one after the other. */
const OFFERED = ['bread', 'tea', 'rice', 'salt', 'figs', 'corn', 'soap', 'plums']
/** What goes on without a hand, whoever has one in it. */
const BY_ITSELF: ReadonlySet<TellingId> = new Set(['down', 'waits', 'votes'])

/** What was told so far, as the store has it. */
export function toldIn({ view }: AppState): readonly TellingId[] {
  return (view.opening?.told ?? []) as readonly TellingId[]
}

/** The next word that is on no list yet. */
export function offeredWord({ moment }: AppState): string {
  const written = moment?.world.clients.flatMap(({ requests }) =>
    requests.flatMap(({ what }) => (what.verb === 'put' ? [what.key] : [])),
  )
  return OFFERED.find((word) => written?.includes(word) !== true) ?? ''
}

/**
 * Leads through the opening: gives every sentence the time that it takes to read, by the speed of the run, and does what the reader
 * is asked for when nobody does it.
 */
export class OpeningPlayer {
  private hasHand: boolean
  private writes = false
  private form = ''
  /** Forms that stood as long as it takes to read them. */
  private readonly read = new Set<string>()
  private readMs = 0
  private lastMs = 0
  private looks = false
  private acts = false
  private hasAsked = false

  /** What comes next, as far as these frames tell. */
  private known: {
    readonly frames: unknown
    readonly asked: string
    readonly change: NextTelling | null
  } | null = null

  constructor(private readonly session: Session) {
    // Nobody's own run is changed for them.
    this.hasHand = session.store.getState().run.acts.length > 0
  }

  /** Returns how to stop. */
  start(): () => void {
    const { session } = this
    const timer = setInterval(() => this.look(), TICK_MS)
    const stop = session.store.subscribe((now, before) => {
      if (now.moment !== before.moment) this.look()
    })
    this.look()
    return () => {
      clearInterval(timer)
      stop()
    }
  }

  /** The reader has a way of their own: nothing is done for them any more. */
  leave(): void {
    this.hasHand = true
  }

  /** A word is being typed: nobody else writes one. */
  type(): void {
    this.writes = true
  }

  /** The seconds of this sentence begin anew: somebody moves. */
  stay(): void {
    this.readMs = 0
  }

  /** What the button does, or `word` from the field. */
  async press(telling: Telling, word?: string): Promise<void> {
    const { session } = this
    const still = session.store.getState().view.motion === 'reduced'
    if (!still) session.play()
    await this.proceed(telling, word)
    if (still || telling.next.does === 'go-on') await this.jump(still)
  }

  private write(to: Name, word: string): Promise<void> {
    const { session } = this
    // It flies from the first moment on.
    session.setSpeed(0.02)
    const request = { verb: 'put', key: word, value: '1' } as const
    return session.act({ kind: 'client', client: READER, request, to: [to] })
  }

  private here(): Pos {
    return { at: this.session.playhead(), seq: END_OF_INSTANT }
  }

  private now(): { readonly state: AppState; readonly telling: Telling } | null {
    const state = this.session.store.getState()
    const now = nowOf(state)
    if (now === null || state.view.opening?.over !== null) return null
    return { state, telling: tell(now, toldIn(state)) }
  }

  private look(): void {
    if (this.looks) return
    this.looks = true
    try {
      this.follow()
    } finally {
      this.looks = false
    }
  }

  private follow(): void {
    const { session } = this
    const ms = Math.min(500, performance.now() - this.lastMs)
    this.lastMs = performance.now()
    const seen = this.now()
    if (seen === null) return
    const { state, telling } = seen
    if (telling.id === 'whole') return showAll(session, true)
    const form = formOf(telling)
    const isNew = form !== this.form
    if (isNew) {
      this.form = form
      this.readMs = 0
    }
    if (telling.id !== 'silent') this.hasAsked = false
    else if (!this.hasAsked) this.askInVain(state)
    if (!moves(session.modes.getSnapshot())) return
    this.readMs += isNew ? 0 : ms
    const leftMs = 1000 * telling.seconds - this.readMs
    const change = this.changeAfter(state, form)
    this.pace(telling, leftMs, change?.pos ?? null)
    if (leftMs < 2 * TICK_MS) this.read.add(form)
    if (leftMs > 0) return
    // It goes on, and more of it is still to be said.
    if (change?.telling.id === telling.id && !this.read.has(formOf(change.telling))) return
    const isDone = telling.next.does === 'go-on' && BY_ITSELF.has(telling.id)
    if (isDone || (!this.hasHand && !this.writes && telling.id !== 'silent')) {
      void this.proceed(telling)
    }
  }

  private changeAfter(state: AppState, form: string): NextTelling | null {
    const told = toldIn(state)
    const asked = `${form} ${told.join(' ')}`
    const { frames } = state.run
    if (this.known?.frames !== frames || this.known.asked !== asked)
      this.known = { frames, asked, change: nextChange(state, this.here(), told, form) }
    return this.known.change
  }

  /** So fast that what comes next comes when this was read. */
  private pace({ speed: most }: Telling, leftMs: number, to: Pos | null): void {
    const { session } = this
    const micros = to === null ? null : to.at - session.playhead()
    const wanted =
      leftMs > 0
        ? micros === null
          ? most
          : Math.min(CALM, micros / leftMs / 1000)
        : micros === null
          ? WAITING
          : micros / SOON_MS / 1000
    const speed = Math.min(FASTEST, Math.max(SLOWEST, wanted))
    const { speed: now } = session.store.getState().playback
    if (typeof now !== 'number' || Math.abs(speed - now) > 0.08 * now) session.setSpeed(speed)
  }

  /** Once: what was asked for changes what is told. */
  private async proceed(telling: Telling, word?: string): Promise<void> {
    if (this.acts) return
    this.acts = true
    await this.act(telling, word).finally(() => (this.acts = false))
  }

  private async act({ id, next }: Telling, word?: string): Promise<void> {
    const { session } = this
    const { opening } = session.store.getState().view
    if (opening !== null && !opening.told.includes(id))
      session.show({ opening: { ...opening, told: [...opening.told, id] } })
    this.writes = false
    if (next.does === 'act') await session.act(next.input)
    if (next.does === 'write') await this.write(next.to, word ?? offeredWord(session.store.getState()))
  }

  /**
   * A word is written although nobody can take it: that is seen, too. Of somebody who knows that there is no leader: to an old one it
   * would be handed on, and lost.
   */
  private askInVain(state: AppState): void {
    const { members = [], clients = [] } = state.moment?.world ?? {}
    const up = members.find(
      ({ name, status, lead }) => status === 'running' && (lead === null || lead === name),
    )
    const waits = clients.some(({ requests }) => requests.some((one) => one.state === 'waiting'))
    this.hasAsked = waits || up !== undefined
    if (up !== undefined && !waits) void this.write(up.name, offeredWord(state))
  }

  /** To the next picture at once, as soon as the run is known so far. `still`: over preludes, and to where all that flies is seen. */
  private async jump(still: boolean): Promise<void> {
    const { session } = this
    for (let tries = 0; tries < (still ? 300 : 40); tries++) {
      const seen = this.now()
      if (seen === null) return
      const { state, telling } = seen
      const isThere = telling.id === 'silent' || !toldIn(state).includes(telling.id)
      const change = nextChange(state, this.here(), toldIn(state), formOf(telling))
      if (isThere && !(still && telling.isPrelude)) {
        if (still && telling.speed < CALM && change !== null)
          await session.seek({ at: Math.floor((session.playhead() + change.pos.at) / 2), seq: 0 })
        return
      }
      if (change !== null) await session.seek(change.pos)
      // A seek begins the look ahead anew: on a slow machine it has to get somewhere first.
      else if (still && state.run.simulatedTo - session.playhead() >= KNOWN_AHEAD)
        await session.seek({ at: state.run.simulatedTo, seq: END_OF_INSTANT })
      await new Promise((resolve) => setTimeout(resolve, 30))
    }
  }
}
