/**
 * The type scale and the measures that the views share, in pixels. Geometry that only one drawing needs stays in that
 * drawing's file.
 */

/** Font weights, equal to the page's `--fw-*` tokens. */
export const WEIGHT = { regular: 420, medium: 560, bold: 660 } as const

/** Sizes of text that does not scale with the stage, equal to the page's `--fs-*` tokens. */
export const FONT_SIZE = { tiny: 12, note: 13, body: 14, label: 15 } as const

/** Stroke widths above the default of 1. `highlight` outlines whatever is selected or being explained. */
export const STROKE = { thin: 1.2, regular: 1.5, strong: 2, highlight: 2.5, heavy: 3 } as const

/** Dash patterns: `short` for small shapes, `long` for members and frames, and `dotted` for paths and broken links. */
export const DASH = { short: [3, 3], regular: [5, 4], long: [7, 5], dotted: [2, 5] } as const

/** Corner radii. A `pill` has fully rounded ends. */
export const RADIUS = { small: 3, medium: 4, large: 6, card: 10, pill: 99 } as const

/** On a narrower stage, the ring and the Logs view use their layouts for phones. */
export const NARROW_STAGE_WIDTH = 600
