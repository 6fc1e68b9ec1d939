import type { Mark } from '../graphics/mark.ts'

/**
 * Tags marks that cross between quadrants, such as notes and tokens. They are in stage coordinates, are painted over all
 * quadrants, and are never dimmed. `transformMarks` drops the tag, so take them out with `splitOverlay` first.
 */
export function asOverlay(marks: readonly Mark[]): readonly Mark[] {
  return marks.map((mark) => ({ ...mark, isOverlay: true }))
}

/** Separates the marks that `asOverlay` tagged from the rest, keeping their order. */
export function splitOverlay(marks: readonly Mark[]): {
  readonly content: readonly Mark[]
  readonly overlay: readonly Mark[]
} {
  return {
    content: marks.filter((mark) => !('isOverlay' in mark)),
    overlay: marks.filter((mark) => 'isOverlay' in mark),
  }
}
