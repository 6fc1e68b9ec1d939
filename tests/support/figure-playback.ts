/** Plays the figures that a page can embed, and draws them as their frame does. */
import type { Lang } from '../../src/base/lang.ts'
import { createCatalogTranslator } from '../../src/i18n/translator.ts'
import { createEmphasis, listFreePlayParts } from '../../src/model/frames/emphasis.ts'
import type { Mark } from '../../src/renderer/graphics/mark.ts'
import { INSIDE_VIEW } from '../../src/renderer/inside-view.ts'
import { minCloseUpHeight } from '../../src/renderer/layout/close-up-layout.ts'
import type { StageSize } from '../../src/renderer/layout/layout-constraints.ts'
import { buildStageDrawing } from '../../src/renderer/stage-drawing.ts'
import { STILL_OPTIONS } from '../../src/renderer/shared/input.ts'
import { EMBEDDED_PLAYGROUNDS } from '../../src/story/guide/embedded-playgrounds.ts'
import { selectDrawnView } from '../../src/web/session/inside-member.ts'
import type { Session } from '../../src/web/session/session.ts'
import { listReservedBoxes } from '../../src/web/ui/stage/controls/reserved-boxes.ts'
import { currentStageMoment } from '../../src/web/ui/stage/stage-moment.ts'
import { driveSession, FRAME_MS } from './session-driver.ts'
import type { StoryUrlRef } from '../../src/story/story-ref.ts'
import { selectNarratedCaption } from '../../src/web/session/story/story-state.ts'
import type { PlaygroundView } from '../../src/model/view.ts'
import { getStoryView } from '../../src/story/page/side-view.ts'

/** One frame of a figure. It can be drawn only during the call that receives it. */
export interface FigureFrame {
  /** The step, or the reader's last action. */
  readonly label: string
  /** Whether a story ends on this frame. */
  readonly isLast: boolean
  /**
   * Draws the stage, and returns the height in pixels below which it would be cut off. `hasActions` is for a
   * playground, and for a demo that the reader has taken over. `isStill` is for reduced motion.
   */
  readonly draw: (
    size: StageSize,
    lang: Lang,
    hasActions: boolean,
    isStill?: boolean,
  ) => { marks: readonly Mark[]; minHeight: number }
}

/** Plays a story to its end, and visits a frame every `stepMs` of playback, and the last one. */
export async function playStoryFigure(
  source: StoryUrlRef,
  stepMs: number,
  visit: (frame: FigureFrame) => void,
): Promise<void> {
  const driver = await driveSession({
    view: { embed: { parts: ['narration'], controls: 'play', lock: null } },
  })
  const { session } = driver
  session.openStory(source)
  let ms = 0
  await driver.playUntil(() => {
    ms += FRAME_MS
    const [label, isLast] = [`step ${session.player.getSnapshot().context.index + 1}`, driver.hasEnded()]
    if (ms % stepMs < FRAME_MS || isLast) visit(captureFrame(session, label, isLast))
    return isLast
  })
  session.dispose()
}

/** Writes to a playground, crashes a member and adds one, and visits a frame every `stepMs` of playback. */
export async function playPlaygroundFigure(
  view: PlaygroundView,
  stepMs: number,
  visit: (frame: FigureFrame) => void,
): Promise<void> {
  const { recording, at, sideView } = EMBEDDED_PLAYGROUNDS[view]
  const driver = await driveSession({
    recording,
    at,
    view: { stage: getStoryView(sideView) },
  })
  const { session } = driver
  const write = ['write', 4000, () => session.writeSample()] as const
  for (const [label, durationMs, act] of [
    ['start', stepMs, () => Promise.resolve()],
    write,
    write,
    write,
    ['add', 16_000, () => session.addMember()],
    ['crash', 4000, () => session.act({ kind: 'crash', member: 'n1' })],
    write,
  ] as const) {
    await act()
    session.play()
    for (let ms = 0; ms < durationMs; ms += stepMs) {
      await driver.playFor(stepMs)
      visit(captureFrame(session, label))
    }
  }
  session.dispose()
}

export function captureFrame(session: Session, label: string, isLast = false): FigureFrame {
  const state = session.store.getState()
  const { storyKey: key } = state.view
  const emphasis = selectNarratedCaption(session.story.getSnapshot())?.emphasis ?? null
  const [moment, view] = [currentStageMoment(session)!, selectDrawnView(state)]
  const draw: FigureFrame['draw'] = (size, lang, hasActions, isStill = false) => {
    const hasStatus = hasActions && view.member === null
    const reserved = listReservedBoxes(size, { hasStatus, hasTabs: false, hasNotation: false })
    const inside =
      view.member === null ? undefined : { ...view, key, entry: null, line: null, canAct: hasActions }
    const options = {
      ...STILL_OPTIONS,
      size,
      reserved,
      inside,
      logs: view.kind === 'logs' ? { notation: false, end: null, entry: null } : undefined,
      emphasis: createEmphasis(hasActions ? { parts: listFreePlayParts(moment.world) } : emphasis),
      electionMicros: 1_000_000,
      isStill,
      isFreePlay: true,
      powerButtons: hasActions ? { hovered: null } : undefined,
    }
    return {
      marks: buildStageDrawing(options, moment, createCatalogTranslator('picture', lang), INSIDE_VIEW).marks,
      minHeight: inside === undefined ? 0 : minCloseUpHeight(reserved, hasActions),
    }
  }
  return { label, isLast, draw }
}
