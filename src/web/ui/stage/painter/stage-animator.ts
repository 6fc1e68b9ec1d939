import type { Lang } from '../../../../base/lang.ts'
import type { PictureTexts } from '../../../../renderer/shared/input.ts'
import { buildStageDrawing, type StageDrawing } from '../../../../renderer/stage-drawing.ts'
import { Playhead } from '../../../../playback/playhead.ts'
import { entryIndexTermKey, LogEntryStore } from '../../../session/store/entry-store.ts'
import { transitionClock } from '../stage-moment.ts'
import { CLIP_MS, type PaintClip, type PaintSettings, type PaintWorkerRequest } from './messages.ts'
import { listRecentSubjects } from '../../../../renderer/inside/subject.ts'

/**
 * Plays clips in the paint worker, with a playhead that advances like the main thread's. Invariant: for the same time,
 * both threads draw the same marks.
 */
export class StageAnimator {
  private received: Partial<PaintSettings> = {}
  private clip: PaintClip | null = null
  private readonly head = new Playhead()

  constructor(private readonly getTexts: (lang: Lang) => PictureTexts) {}

  receive({ settings, clip }: PaintWorkerRequest): void {
    this.received = { ...this.received, ...settings }
    if (clip !== undefined) this.clip = clip
  }

  /** Returns the settings to paint with, or null while there is nothing to play. */
  settings(): PaintSettings | null {
    // The first clip comes with all settings.
    return this.clip === null ? null : (this.received as PaintSettings)
  }

  /** Returns the drawing at a frame time, given in ms since the Unix epoch. Null while there is nothing to play. */
  drawingAt(nowMs: number): StageDrawing | null {
    const { clip, head } = this
    const settings = this.settings()
    if (clip === null || settings === null) return null
    const { clock, frames, events, flights, storage } = clip
    head.updatePacing(settings.segments, settings.recording, clock.holds)
    head.setTime(clock.at)
    head.advance(Math.min(CLIP_MS, Math.max(0, nowMs - clock.frameMs)), clock.speed, clock.tempo, clock.limit)
    const at = head.exact()
    const frame = frames.findLast(({ pos }) => pos.at <= at) ?? frames[0]
    if (frame === undefined) return null
    const entries = LogEntryStore.from(settings).at(frame.eventCount ?? Infinity)
    return buildStageDrawing(
      settings.options,
      {
        world: frame.world,
        events: events.filter((event) => event.at <= at),
        flights,
        entryAt: (index, term, member) => entries.get(entryIndexTermKey(index, term), member),
        at,
        restedAt: clock.restedAt,
        viewMs: transitionClock(clock.speed, head).viewMs,
        storage: storage.filter(({ pos }) => pos.at <= at),
        subjects: listRecentSubjects(settings.segments, at),
      },
      this.getTexts(settings.lang),
      settings.tweenFrom && { from: settings.tweenFrom, share: settings.tweenShare },
    )
  }
}
