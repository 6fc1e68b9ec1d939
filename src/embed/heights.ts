/** How tall each figure is. `etcd-scope.css` reserves these heights before any script runs, so the page never shifts. */
import type { PlaygroundView } from './frame-url.ts'

/** A figure's total height in CSS pixels, including its caption and controls, on a wide and on a narrow page. */
export type FigureHeight = readonly [wide: number, narrow: number]

/** The width of the viewport, in CSS pixels, from which a page counts as wide. */
export const WIDE_PAGE = 560

/** The height of a story, of a shared link, and of any figure that is not listed here. */
export const DEFAULT_HEIGHT: FigureHeight = [560, 600]

export const PLAYGROUND_HEIGHTS: Readonly<Record<PlaygroundView, FigureHeight>> = {
  cluster: [580, 600],
  logs: [500, 560],
  wal: [540, 600],
  revisions: [540, 600],
  inside: [620, 640],
}

/** By the demo's ID. */
export const DEMO_HEIGHTS: Readonly<Record<string, FigureHeight>> = {
  heartbeats: [530, 560],
  election: [530, 560],
  'rejected-vote': [530, 560],
  commit: [530, 560],
  'add-member': [530, 560],
  'replace-member': [530, 560],
  'catch-up': [530, 560],
  'revision-history': [530, 560],
  'read-the-past': [530, 560],
  compaction: [530, 560],
  'wal-rotation': [530, 560],
  snapshot: [530, 560],
  purge: [530, 560],
  'crash-recovery': [530, 560],
}
