import { defined } from '../../../../base/assert.ts'
import type { Lang } from '../../../../base/lang.ts'
import { posAtEndOfInstant } from '../../../../model/position.ts'
import type { TimeStretch } from '../../../../model/protocol/view/sequence.ts'
import { getDisabledSafetyRules } from '../../../../model/recording/disabled-rules.ts'
import type { Step } from '../../../../model/steps/step.ts'
import { formatDisabledRules } from '../../../../web/i18n/captions/disabled-rules.ts'
import { createCatalogTranslator, getTranslator } from '../../../../web/i18n/translator.ts'
import type { StageOptions } from '../../../../web/renderer/input.ts'
import type { Mark } from '../../../../web/renderer/mark.ts'
import { buildStageDrawing } from '../../../../web/renderer/stage-drawing.ts'
import { createSession } from '../../../../web/session/create-session.ts'
import { selectDemo, type StepSequence } from '../../../../web/session/player/step-machine.ts'
import { captionMs, timeBeats } from '../../../../web/session/player/step-timing.ts'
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

/** Returns the length in ms of a demo's video. It is approximate, because the pace depends on each step's view. */
export function estimateDemoVideoMs(session: Session, { steps }: StepSequence, lang: Lang): number {
  const stepMs = (step: Step): number =>
    Math.max(
      captionMs(step, lang),
      timeBeats(step, (at) => session.viewMs(at), lang).reduce((sum, ms) => sum + ms, 0),
    )
  return steps.reduce((sum, step) => sum + stepMs(step), 0)
}

/**
 * Like `drawVideoFrames`, for a demo with its own views and captions. The second session's step player plays it on a clock
 * that advances frame by frame.
 */
export async function* drawDemoVideoFrames(
  page: Session,
  sequence: StepSequence,
  lang: Lang,
): AsyncGenerator<VideoFrame> {
  const frameMs = 1000 / FRAMES_PER_SECOND
  const held = defined(sequence.steps.at(-1), 'a demo has steps')
  const totalMs = estimateDemoVideoMs(page, sequence, lang)
  // Starting at the end gives the player the pacing of the whole demo.
  const session = createExportSession(page, held.to.at + PACING_HORIZON_MICROS, lang, 'auto')
  try {
    await session.loaded()
    session.player.send({ type: 'OPEN', sequence })
    for (let ms = 0; ; ms += frameMs) {
      do await nextTask()
      while (isPlayerBusy(session))
      await waitForLookAhead(session)
      const demo = selectDemo(session.player.getSnapshot())
      if (demo === null) throw new Error('the demo has stopped')
      const slide = drawStage(session, session, lang, true)
      yield {
        slide,
        seconds: (demo.held ? captionMs(held, lang) : frameMs) / 1000,
        progress: Math.min(1, ms / totalMs),
      }
      if (demo.held) return
      // Hiding the tab pauses every session.
      session.play()
      session.frame(ms)
    }
  } finally {
    session.dispose()
  }
}

/** Resolves after the pending microtasks. Unlike a timer, it is not slowed down in a hidden tab. */
function nextTask(): Promise<unknown> {
  const { port1, port2 } = new MessageChannel()
  port2.postMessage(null)
  return new Promise((resolve) => (port1.onmessage = resolve)).finally(() => port1.close())
}

/** Returns whether a session's step player is waiting for the worker. */
function isPlayerBusy({ player, modes }: Session): boolean {
  const now = player.getSnapshot()
  return now.matches('rewinding') || now.matches('seeking') || modes.getSnapshot().hasTag('changing')
}

/** Starts a second session on the page's run, with its own worker. The caller must dispose of it. */
export function createExportSession(
  page: Session,
  at: number,
  lang: Lang,
  speed = page.clock().speed,
): Session {
  const { inside, focus, detail } = page.store.getState().view
  return createSession({
    spawn: () => page.spawnWorker(),
    recording: page.recording(),
    at: posAtEndOfInstant(Math.floor(at)),
    view: { inside, focus, detail, lang },
    play: false,
    speed,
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
  return drawStage(page, session, lang, isVideo, picture)
}

/** Draws `session` at its playhead, in the view of `page`. */
function drawStage(
  page: Session,
  session: Session,
  lang: Lang,
  isVideo: boolean,
  picture?: readonly Mark[],
): Slide {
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
  const { inside, focus, detail, stage, showsNotation, demo, storyKey } = page.store.getState().view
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
    demo,
    inside:
      inside === null
        ? undefined
        : { member: inside, focus, half: null, entry: null, key: storyKey, line: null },
    logs:
      inside === null && stage === 'logs' ? { notation: showsNotation, end: null, entry: null } : undefined,
  }
}

function waitForLookAhead(session: Session): Promise<void> {
  const until = Math.min(session.playhead() + PACING_HORIZON_MICROS, session.store.getState().run.maxMicros)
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
