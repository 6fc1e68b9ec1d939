import type { Lang } from '../../../../base/lang.ts'
import { MAX_RUN_MICROS, posAtEndOfInstant } from '../../../../model/position.ts'
import type { TimeStretch } from '../../../../model/protocol/view/sequence.ts'
import { getDisabledSafetyRules } from '../../../../model/recording/disabled-rules.ts'
import { formatDisabledRules } from '../../../../web/i18n/captions/disabled-rules.ts'
import { createCatalogTranslator, getTranslator } from '../../../../web/i18n/translator.ts'
import type { StageOptions } from '../../../../web/renderer/input.ts'
import type { Mark } from '../../../../web/renderer/mark.ts'
import { buildStageDrawing } from '../../../../web/renderer/stage-drawing.ts'
import { createSession } from '../../../../web/session/create-session.ts'
import type { Session } from '../../../../web/session/session.ts'
import { captureStageDrawing } from '../../../../web/ui/stage/drawing-capture.ts'
import { currentStageMoment } from '../../../../web/ui/stage/stage-moment.ts'
import { composeSlide, FIXED_CAPTION_HEIGHT, readCaption, type Slide } from './slide.ts'

export const FRAMES_PER_SECOND = 30
/** The size in CSS pixels at which a frame is laid out. It is smaller than the video, so that text is large on a slide. */
export const FRAME_SIZE = { width: 1152, height: 648 }
/** The part of a frame above its caption. */
export const PICTURE_SIZE = { width: FRAME_SIZE.width, height: FRAME_SIZE.height - FIXED_CAPTION_HEIGHT }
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
  return speed === 'auto' ? (session.viewMs(to) - session.viewMs(from)) / tempo : (to - from) / 1000 / speed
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
  const drawSequence = captureStageDrawing()?.animate?.(stretch, PICTURE_SIZE)
  const frameMs = 1000 / FRAMES_PER_SECOND
  const session = createExportSession(page, from, lang)
  try {
    await session.loaded()
    for (let at = from; ;) {
      const slide = await drawSlide(
        page,
        session,
        Number.isInteger(at) ? at + MIN_PHASE : at,
        lang,
        await drawSequence?.(at),
        true,
      )
      const progress = playbackMs(page, { from, to: at }) / playbackMs(page, stretch)
      yield { slide, seconds: (at < to ? frameMs : END_HOLD_MS) / 1000, progress }
      if (at >= to) return
      const next =
        speed === 'auto'
          ? session.atViewMs(session.viewMs(at) + frameMs * tempo)
          : at + frameMs * 1000 * speed
      at = Math.min(to, Math.max(next, at + MIN_PHASE))
    }
  } finally {
    session.dispose()
  }
}

/** Starts a second session on the page's run, with its own worker. The caller must dispose of it. */
export function createExportSession(page: Session, at: number, lang: Lang): Session {
  const { inside, focus, detail } = page.store.getState().view
  return createSession({
    spawn: () => page.spawnWorker(),
    recording: page.recording(),
    at: posAtEndOfInstant(Math.floor(at)),
    view: { inside, focus, detail, lang },
    play: false,
    speed: page.clock().speed,
  })
}

/**
 * Moves a loaded export session to a time, and draws the stage with its caption. Calls must not overlap.
 * @param picture Marks of `PICTURE_SIZE` to use in place of the stage.
 * @param isVideo Whether the slide is a frame of a video, whose captions have a fixed height and must not flash.
 * @throws If the worker crashes.
 */
export async function drawSlide(
  page: Session,
  session: Session,
  at: number,
  lang: Lang,
  picture?: readonly Mark[],
  isVideo = false,
): Promise<Slide> {
  await waitForLookAhead(session)
  await session.seek(posAtEndOfInstant(at))
  await waitForLookAhead(session)
  const moment = currentStageMoment(session)
  const texts = createCatalogTranslator('picture', lang)
  const marks =
    picture ?? (moment === null ? [] : buildStageDrawing(frameOptions(page, lang), moment, texts).marks)
  return composeSlide(
    { marks, size: PICTURE_SIZE },
    readCaption(session, lang, !isVideo),
    isVideo ? FIXED_CAPTION_HEIGHT : undefined,
  )
}

function frameOptions(page: Session, lang: Lang): StageOptions {
  const { inside, focus, detail, stage, showsNotation } = page.store.getState().view
  const { config } = page.recording()
  return {
    size: PICTURE_SIZE,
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
    inside:
      inside === null ? undefined : { member: inside, focus, half: null, entry: null, key: null, line: null },
    logs:
      inside === null && stage === 'logs' ? { notation: showsNotation, end: null, entry: null } : undefined,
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
