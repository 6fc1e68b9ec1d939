import type { Translator } from '../../../i18n/translator.ts'
import type { PlayheadClock } from '../../../session/playback/clock.ts'
import { Playhead } from '../../../session/playback/playhead.ts'
import type { Flight } from '../../../../model/protocol/view/world.ts'
import type { Mark } from '../../../scene/mark.ts'
import type { StageAnimationTexts } from '../../../scene/scene-texts.ts'
import { buildMovingMarks } from '../../../scene/stage-scene.ts'
import { possiblyVisibleFlights } from '../visible-flights.ts'
import { animationTexts } from '../animation-texts.ts'
import type { PaintWorkerScene, PaintWorkerRequest } from './messages.ts'

/**
 * How long the worker keeps animating without an update. After that, the main thread is busy and its playhead has
 * stopped too.
 */
const MAX_EXTRAPOLATION_MS = 200
const MAX_FLIGHTS = 3000

/**
 * The paint worker's copy of the animated part of the stage: the scene from the main thread, and a playhead that
 * advances in the same way. Invariant: for the same time, both threads draw the same marks.
 */
export class SceneAnimator {
  private scene: Partial<PaintWorkerScene> = {}
  private clock: PlayheadClock | null = null
  private texts: StageAnimationTexts | null = null
  private readonly head = new Playhead()
  private readonly flights = new Map<number, Flight>()
  private readonly getTexts: (lang: PaintWorkerScene['lang']) => Translator

  constructor(getTexts: (lang: PaintWorkerScene['lang']) => Translator) {
    this.getTexts = getTexts
  }

  receive({ scene, resetFlights, flights, clock }: PaintWorkerRequest): void {
    if (scene !== undefined) this.updateScene(scene)
    if (resetFlights === true) this.flights.clear()
    for (const flight of flights ?? []) this.flights.set(flight.id, flight)
    if (clock !== undefined) this.clock = clock
    const { segments, recording } = this.scene
    if (segments !== undefined && recording !== undefined)
      this.head.updatePacing(segments, recording, this.clock?.hasHolds ?? false)
  }

  /** Returns the layout, pixel ratio and colors to paint with, or null until the whole scene has been received. */
  surface(): Pick<PaintWorkerScene, 'plan' | 'ratio' | 'colors'> | null {
    return isComplete(this.scene) ? this.scene : null
  }

  isPlaying(): boolean {
    return this.clock?.isAdvancing ?? false
  }

  /** Returns the playhead's simulated time at a frame time, given in ms since the Unix epoch. */
  at(nowMs: number): number {
    const { clock, head } = this
    if (clock === null) return 0
    head.setTime(clock.at)
    const ms = Math.min(MAX_EXTRAPOLATION_MS, Math.max(0, nowMs - clock.frameMs))
    if (clock.isAdvancing) head.advance(ms, clock.speed, clock.tempo, clock.limit)
    return head.micros()
  }

  /** Returns the flights that may be visible at time `at`, and evicts old ones if there are too many. */
  visibleFlights(at: number): readonly Flight[] {
    const visibleFlights = possiblyVisibleFlights(this.flights.values(), at, this.head)
    if (this.flights.size > MAX_FLIGHTS) this.evictBefore(at)
    return visibleFlights
  }

  marks(at: number, flights: readonly Flight[]): readonly Mark[] {
    const { scene, texts, head } = this
    if (!isComplete(scene) || texts === null) return []
    const {
      members,
      clients,
      clientsUntil,
      plan,
      electionMicros,
      selection,
      hover,
      light: highlights,
    } = scene
    const world = { members, clients, clientsUntil }
    const viewMs = (time: number): number => head.viewMs(time)
    return buildMovingMarks(
      { world, flights, at, electionMicros, viewMs, selection, hover, highlights, texts },
      plan,
    )
  }

  private updateScene(update: Partial<PaintWorkerScene>): void {
    this.scene = { ...this.scene, ...update }
    const { lang } = this.scene
    if (update.lang !== undefined && lang !== undefined) this.texts = animationTexts(this.getTexts(lang))
  }

  private evictBefore(at: number): void {
    for (const flight of this.flights.values()) {
      if (flight.arrivesAt < at && possiblyVisibleFlights([flight], at, this.head).length === 0)
        this.flights.delete(flight.id)
    }
  }
}

function isComplete(scene: Partial<PaintWorkerScene>): scene is PaintWorkerScene {
  return scene.plan !== undefined && scene.members !== undefined && scene.colors !== undefined
}
