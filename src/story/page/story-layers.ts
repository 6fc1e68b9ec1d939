import type { Emphasis } from '../../model/frames/emphasis.ts'
import {
  ANNOTATED_PARTS,
  FULL_DETAIL_LEVEL,
  STAGE_LAYERS,
  type AnnotatedPart,
  type StageDetailLevel,
  type StageLayer,
} from '../../model/frames/layers.ts'
import { StoryError } from './page.ts'
import { getStoryInsideView, type StorySideViewSpec } from './side-view.ts'

/** The stage's appearance at a caption, as set by the story's `layers` and `explain` lines. */
export interface CaptionLayers {
  /** The layers to draw, in the order of `STAGE_LAYERS`. Null for `layers all`, the default. */
  readonly layers: readonly StageLayer[] | null
  /** The part of the picture that an annotation introduces at this caption. */
  readonly explains: AnnotatedPart | null
}

/** A button that an exercise offers. */
export type ExerciseButton =
  /** Sends a request to the leader, or else to any running member. `value` is empty for a read. */
  | { readonly verb: 'put' | 'get'; readonly key: string; readonly value: string }
  /** Runs a line of lab script. */
  | { readonly verb: 'run'; readonly label: string; readonly line: string }

const MAX_BUTTON_LABEL_LENGTH = 30

/** Parses the arguments of a `layers` line. Returns null for `all`. Throws `StoryError`. */
export function parseLayers(words: readonly string[], line: number): CaptionLayers['layers'] {
  if (words.join(' ') === 'all') return null
  const unknown = words.length === 0 ? '' : words.find((word) => !STAGE_LAYERS.some((one) => one === word))
  if (unknown === undefined) return STAGE_LAYERS.filter((layer) => words.includes(layer))
  throw new StoryError(
    line,
    `"${unknown}" is not a layer: write "layers all", or choose from ${STAGE_LAYERS.join(', ')}`,
  )
}

/** Parses the argument of an `explain` line. Throws `StoryError`. */
export function parseAnnotatedPart(name: string, line: number): AnnotatedPart {
  const part = ANNOTATED_PARTS.find((one) => one === name)
  if (part !== undefined) return part
  throw new StoryError(line, `"${name}" cannot be explained: choose one of ${ANNOTATED_PARTS.join(', ')}`)
}

/** Parses the arguments of a `button` line. Throws `StoryError`. */
export function parseExerciseButton(text: string, line: number): ExerciseButton {
  const colon = text.indexOf(': ')
  if (colon > MAX_BUTTON_LABEL_LENGTH)
    throw new StoryError(line, `a button's label has at most ${MAX_BUTTON_LABEL_LENGTH} characters`)
  if (colon > 0) return { verb: 'run', label: text.slice(0, colon), line: text.slice(colon + 1).trim() }
  const words = text.split(/\s+/)
  const [verb, key = '', value = ''] = words
  if ((verb === 'put' && words.length === 3) || (verb === 'get' && words.length === 2))
    return { verb, key, value }
  throw new StoryError(line, 'usage: button put city oslo, button get city, or button Crash n1: crash n1')
}

/** Returns the detail level at which the stage draws a caption. It has an `arrangement` unless all layers are drawn. */
export function getCaptionDetailLevel({
  layers,
  explains,
  sideView,
}: CaptionLayers & { readonly sideView?: StorySideViewSpec | undefined }): StageDetailLevel &
  Partial<Pick<Emphasis, 'parts'>> {
  const annotation = explains === null ? {} : { explains }
  const isOpened = sideView !== undefined && getStoryInsideView(sideView) !== null
  const parts = sideView?.parts && { parts: sideView.parts }
  if (layers === null) return { ...FULL_DETAIL_LEVEL, ...parts, ...annotation }
  return {
    layers,
    ...(isOpened && { isBare: true }),
    // Heartbeats move, so they carry their own label.
    named: explains === 'heartbeat' ? explains : null,
    arrangement: layers.includes('crown') || layers.includes('timer') ? 'apart' : 'row',
    ...(sideView?.view === 'writes' && { isWritesOnly: true }),
    ...parts,
    ...annotation,
  }
}
