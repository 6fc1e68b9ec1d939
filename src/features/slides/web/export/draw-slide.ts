import type { Lang } from '../../../../base/lang.ts'
import { posAtEndOfInstant, instantOf, type PlayheadTime } from '../../../../model/position.ts'
import { getDisabledSafetyRules } from '../../../../model/recording/config.ts'
import { formatDisabledRules } from '../../../../i18n/captions/disabled-rules.ts'
import { createCatalogTranslator, getTranslator } from '../../../../i18n/translator.ts'
import type { StageOptions } from '../../../../renderer/shared/input.ts'
import type { Mark } from '../../../../renderer/shared/mark.ts'
import { buildStageDrawing } from '../../../../renderer/stage-drawing.ts'
import { createSession } from '../../../../web/session/create-session.ts'
import type { Session } from '../../../../web/session/session.ts'
import { currentStageMoment } from '../../../../web/ui/stage/stage-moment.ts'
import { composeSlide, readCaption, type Slide } from './slide.ts'
import { createEmphasis } from '../../../../model/frames/emphasis.ts'

/** The size in CSS pixels of a slide's picture. With a caption of three lines below it, the slide is 16:9. */
export const PICTURE_SIZE = { width: 1152, height: 541 }
/** Pacing is final only once the run has been simulated this far beyond the playhead. */
const PACING_HORIZON_MICROS = 1_000_000

/** Starts a second session on the page's run, with its own worker. The caller must dispose of it. */
export function createExportSession(page: Session, at: PlayheadTime, lang: Lang): Session {
  const { inside, focus, detail } = page.store.getState().view
  return createSession({
    spawn: () => page.spawnWorker(),
    recording: page.recording(),
    at: posAtEndOfInstant(instantOf(at)),
    view: { inside, focus, detail, lang },
    play: false,
    speed: page.clock().speed,
  })
}

/**
 * Moves a loaded export session to a time, and draws the stage with its caption. Calls must not overlap.
 * @param picture Marks of `PICTURE_SIZE` to use in place of the stage.
 * @throws If the worker crashes.
 */
export async function drawSlide(
  page: Session,
  session: Session,
  at: number,
  lang: Lang,
  picture?: readonly Mark[],
): Promise<Slide> {
  await waitForLookAhead(session)
  await session.seek(posAtEndOfInstant(at))
  await waitForLookAhead(session)
  const moment = currentStageMoment(session)
  const texts = createCatalogTranslator('picture', lang)
  const marks =
    picture ?? (moment === null ? [] : buildStageDrawing(frameOptions(page, lang), moment, texts).marks)
  return composeSlide({ marks, size: PICTURE_SIZE }, readCaption(session, lang))
}

function frameOptions(page: Session, lang: Lang): StageOptions {
  const { inside, focus, detail, stage, showsNotation, emphasis, storyKey } = page.store.getState().view
  const { config } = page.recording()
  return {
    size: PICTURE_SIZE,
    reserved: [],
    emphasis: createEmphasis(detail, emphasis),
    selection: null,
    hover: null,
    picked: [],
    rulesOff: formatDisabledRules(getDisabledSafetyRules(config), getTranslator(lang)),
    electionMicros: config.electionMs * 1000,
    isStill: false,
    showsIdleClients: false,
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
