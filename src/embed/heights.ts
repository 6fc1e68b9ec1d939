/** How tall each figure is. `etcd-scope.css` reserves these heights before any script runs, so the page never shifts. */
import type { PlaygroundView } from '../model/view.ts'

/** A figure's total height in CSS pixels, including its caption and controls, on a wide and on a narrow page. */
export type FigureHeight = readonly [wide: number, narrow: number]

/** The width of the viewport, in CSS pixels, from which a page counts as wide. */
export const WIDE_PAGE = 560

/** The height of a story, of a shared link, and of any figure that is not listed here. */
export const DEFAULT_HEIGHT: FigureHeight = [560, 650]

/** An exercise has its task and its buttons where a story has a caption. */
export const EXERCISE_HEIGHT: FigureHeight = [680, 760]

export const PLAYGROUND_HEIGHTS: Readonly<Record<PlaygroundView, FigureHeight>> = {
  cluster: [620, 620],
  logs: [520, 560],
  wal: [540, 610],
  revisions: [550, 640],
  inside: [570, 610],
}

export const DEMO_HEIGHTS: Readonly<Record<string, FigureHeight>> = {
  heartbeats: [500, 540],
  election: [540, 560],
  'rejected-vote': [530, 580],
  commit: [530, 520],
  'add-member': [540, 580],
  'replace-member': [540, 580],
  'catch-up': [480, 520],
  'revision-history': [520, 604],
  'read-the-past': [520, 604],
  compaction: [520, 604],
  'wal-rotation': [520, 604],
  snapshot: [540, 604],
  purge: [540, 604],
  'crash-recovery': [540, 580],
}

/** The height in CSS pixels that a story's slider takes from the stage. It matches `StorySlider.module.css`. */
export const SLIDER_HEIGHT = 68

/** The heights in CSS pixels of what a frame has below its stage. They match `EmbedScreen.module.css`. */
const CHROME = { wideCaption: 84, narrowCaption: 116, actions: 44, controlBar: 44 }

/** Returns the height in CSS pixels that a figure leaves for its stage, on a page and in a column of this `width`. */
export function measureStageHeight([wide, narrow]: FigureHeight, width: number, hasActions: boolean): number {
  const rest = width >= WIDE_PAGE ? wide - CHROME.wideCaption : narrow - CHROME.narrowCaption
  return rest - CHROME.controlBar - (hasActions ? CHROME.actions : 0)
}
