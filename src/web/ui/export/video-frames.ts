import type { Lang } from '../../../base/lang.ts'
import { MAX_RUN_MICROS, posAtEndOfInstant } from '../../../model/position.ts'
import type { TimeStretch } from '../../../model/protocol/view/sequence.ts'
import { getDisabledSafetyRules } from '../../../model/recording/disabled-rules.ts'
import { formatDisabledRules } from '../../i18n/captions/disabled-rules.ts'
import { createCatalogTranslator, getTranslator } from '../../i18n/translator.ts'
import type { StageOptions } from '../../scene/input.ts'
import { buildStageScene } from '../../scene/stage-scene.ts'
import { createSession } from '../../session/create-session.ts'
import type { Session } from '../../session/session.ts'
import { captureStageScene } from '../stage/scene-capture.ts'
import { currentStageMoment } from '../stage/stage-moment.ts'
import { composeSlide, FIXED_CAPTION_HEIGHT, readCaption, type Slide } from './slide.ts'

export const FRAMES_PER_SECOND = 30
/** The size in CSS pixels at which a frame is laid out. It is smaller than the video, so that text is large on a slide. */
export const FRAME_SIZE = { width: 1152, height: 648 }
/** The last frame stays this long, so that its caption can be read. */
const END_HOLD_MS = 1500
/** Pacing is final only once the run has been simulated this far beyond the playhead. */
const PACING_HORIZON_MICROS = 1_000_000
/** A phase that marks the playhead as moving. On a whole microsecond, the stage draws its transitions finished. */
const MIN_PHASE = 1e-5

export interface VideoFrame {
  readonly slide: Slide
  readonly seconds: number
  /** The share of the stretch that is done, from 0 to 1. */
  readonly progress: number
}

/** Returns the length in ms of a stretch's video, at the page's speed. */
export function estimateVideoMs(session: Session, stretch: TimeStretch): number {
  return playbackMs(session, stretch) + END_HOLD_MS
}

function playbackMs(session: Session, { from, to }: TimeStretch): number {
  const { speed, tempo } = session.clock()
  return speed === 'director'
    ? (session.viewMs(to) - session.viewMs(from)) / tempo
    : (to - from) / 1000 / speed
}

/**
 * Yields the frames of a stretch as the page would play them, but as fast as they can be drawn. They come from a second
 * session with its own worker, so `page` stays where it is.
 * @throws If the run cannot be loaded or the worker crashes.
 */
export async function* drawVideoFrames(
  page: Session,
  stretch: TimeStretch,
  lang: Lang,
): AsyncGenerator<VideoFrame> {
  const { from, to } = stretch
  const { speed, tempo } = page.clock()
  const { view } = page.store.getState()
  const session = createSession({
    spawn: () => page.spawnWorker(),
    recording: page.recording(),
    at: posAtEndOfInstant(Math.floor(from)),
    view: { inside: view.inside, detail: view.detail, lang },
    play: false,
    speed,
  })
  const options = frameOptions(page, lang)
  const texts = createCatalogTranslator('picture', lang)
  const drawSequence = captureStageScene()?.animate?.(stretch, options.size)
  const frameMs = 1000 / FRAMES_PER_SECOND
  try {
    await session.loaded()
    for (let at = from; ;) {
      await waitForLookAhead(session)
      await session.seek(posAtEndOfInstant(Number.isInteger(at) ? at + MIN_PHASE : at))
      await waitForLookAhead(session)
      const moment = currentStageMoment(session)
      const marks =
        (await drawSequence?.(at)) ?? (moment === null ? [] : buildStageScene(options, moment, texts).marks)
      const slide = composeSlide(
        { marks, size: options.size },
        readCaption(session, lang),
        FIXED_CAPTION_HEIGHT,
      )
      const progress = playbackMs(page, { from, to: at }) / playbackMs(page, stretch)
      yield { slide, seconds: (at < to ? frameMs : END_HOLD_MS) / 1000, progress }
      if (at >= to) return
      const next =
        speed === 'director'
          ? session.atViewMs(session.viewMs(at) + frameMs * tempo)
          : at + frameMs * 1000 * speed
      at = Math.min(to, Math.max(next, at + MIN_PHASE))
    }
  } finally {
    session.dispose()
  }
}

function frameOptions(page: Session, lang: Lang): StageOptions {
  const { inside, detail } = page.store.getState().view
  const { config } = page.recording()
  return {
    size: { width: FRAME_SIZE.width, height: FRAME_SIZE.height - FIXED_CAPTION_HEIGHT },
    reserved: [],
    detail,
    selection: null,
    hover: null,
    picked: [],
    highlights: null,
    rulesOff: formatDisabledRules(getDisabledSafetyRules(config), getTranslator(lang)),
    electionMicros: config.electionMs * 1000,
    isStill: false,
    showsIdleClients: false,
    inside: inside === null ? undefined : { member: inside, half: null, entry: null, key: null, line: null },
  }
}

function waitForLookAhead(session: Session): Promise<void> {
  const until = Math.min(session.playhead() + PACING_HORIZON_MICROS, MAX_RUN_MICROS)
  return new Promise((resolve, reject) => {
    const check = (): void => {
      const { run, status } = session.store.getState()
      if (status.kind === 'ready' && run.simulatedTo < until) return
      unsubscribe()
      if (status.kind === 'ready') resolve()
      else reject(new Error(`the run is ${status.kind}`))
    }
    const unsubscribe = session.store.subscribe(check)
    check()
  })
}
