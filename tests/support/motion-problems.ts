/** Checks the motion of a close-up from one frame to the next. */
import { distance } from '../../src/renderer/graphics/geometry.ts'
import type { Mark } from '../../src/renderer/graphics/mark.ts'
import type { PlaybackSample } from './playback-samples.ts'
import { IS_NIGHTLY_SCALE } from './scale.ts'

/** The most that a piece may change its opacity in one frame at 60 Hz. */
export const MAX_FADE = 0.7
/** The occurrences of each kind of change that CI draws. The later ones find the picture fuller. */
const OCCURRENCES = [1, 3, 9, 27, 81]
/** The greatest distance between two frames that are drawn. */
const MAX_STRIDE = IS_NIGHTLY_SCALE ? 1 : 5

/** Lists the changes between two pictures that are too large for one frame. */
type Comparison = (before: readonly Mark[], after: readonly Mark[]) => readonly string[]

interface MotionCheck {
  readonly draw: (sample: PlaybackSample) => readonly Mark[]
  readonly compare: Comparison
  /** The playback milliseconds after a change from which nothing moves. Later frames are skipped. */
  readonly settleMs?: number
}

/**
 * Returns the malformed marks and the abrupt changes of a playback at 60 Hz. It compares frames that are up to
 * `MAX_STRIDE` apart, and bisects only if they differ by more than one frame may.
 */
export function findMotionProblems(
  samples: Iterable<PlaybackSample>,
  { draw, compare, settleMs = Infinity }: MotionCheck,
): readonly string[] {
  const problems: string[] = []
  const report = ({ at }: PlaybackSample, found: readonly string[]): void =>
    void problems.push(...found.map((problem) => `at ${at.toFixed(2)}: ${problem}`))
  const drawChecked = (sample: PlaybackSample): readonly Mark[] => {
    const marks = draw(sample)
    if (new Set(marks.map(({ id }) => id)).size < marks.length) report(sample, ['two marks share an ID'])
    if (marks.some(hasNaN)) report(sample, ['NaN'])
    return marks
  }
  /** `after` is the picture of the last of `frames`, and `before` that of the frame before them. */
  const bisect = (
    frames: readonly PlaybackSample[],
    before: readonly Mark[],
    after: readonly Mark[],
  ): void => {
    const found = compare(before, after)
    if (found.length === 0 || frames.length === 1) return report(frames[0]!, found)
    const half = frames.length >> 1
    const middle = drawChecked(frames[half - 1]!)
    bisect(frames.slice(0, half), before, middle)
    bisect(frames.slice(half), middle, after)
  }

  for (const [first, ...rest] of sampleTransitions(samples)) {
    const moving = rest.filter(
      ({ at, storage, viewMs }) => viewMs(at) - viewMs((storage.at(-1)?.pos.at ?? 0) + 1) <= settleMs,
    )
    let before = drawChecked(first!)
    for (const frames of splitIntoStrides(first!, moving)) {
      const after = drawChecked(frames.at(-1)!)
      bisect(frames, before, after)
      before = after
    }
  }
  return problems.slice(0, 30)
}

/** Compares the marks whose IDs match `piece`. They may move `maxMove` pixels in one frame. */
export function comparePieces(piece: RegExp, maxMove: number): Comparison {
  const index = (marks: readonly Mark[]) =>
    new Map(marks.filter(({ id }) => piece.test(id)).map((mark) => [mark.id, mark]))
  return (before, after) => {
    const [was, is] = [index(before), index(after)]
    return [...new Set([...was.keys(), ...is.keys()])].flatMap((id) => {
      const [from, to] = [was.get(id), is.get(id)]
      if (Math.abs((from?.opacity ?? 0) - (to?.opacity ?? 0)) > MAX_FADE) return `${id} pops`
      const isVisible = from !== undefined && to !== undefined && Math.min(from.opacity, to.opacity) > 0.2
      return isVisible && distance(from, to) > maxMove ? `${id} jumps` : []
    })
  }
}

function hasNaN(mark: Mark): boolean {
  const { x, y, scale, opacity } = mark
  return !Number.isFinite(x + y + scale + opacity) || (mark.kind === 'shape' && /NaN|Infinity/.test(mark.d))
}

/**
 * Returns the frames of some of the changes inside a member, in unbroken sequences that start one frame before a change.
 * Most of a run repeats the few changes of a write. At the nightly scale, nothing is left out.
 */
function sampleTransitions(samples: Iterable<PlaybackSample>): readonly (readonly PlaybackSample[])[] {
  const sequences: PlaybackSample[][] = [[]]
  const counts = new Map<string, number>()
  let previous: PlaybackSample | undefined
  let isDrawn = true
  for (const sample of samples) {
    if (previous !== undefined && beginsChange(previous, sample)) {
      const kind = [...new Set(sample.storage.at(-1)?.causes)].join()
      const count = (counts.get(kind) ?? 0) + 1
      counts.set(kind, count)
      const wasDrawn = isDrawn
      isDrawn = IS_NIGHTLY_SCALE || OCCURRENCES.includes(count)
      if (isDrawn && !wasDrawn) sequences.push([previous])
    }
    if (isDrawn) sequences.at(-1)!.push(sample)
    previous = sample
  }
  return sequences
}

/** Groups the frames that follow `first`. The first frame of a change is alone, because most pops happen there. */
function splitIntoStrides(
  first: PlaybackSample,
  frames: readonly PlaybackSample[],
): readonly (readonly PlaybackSample[])[] {
  const strides: PlaybackSample[][] = [[]]
  for (const [i, frame] of frames.entries())
    if (beginsChange(frames[i - 1] ?? first, frame)) strides.push([frame], [])
    else if (strides.at(-1)!.push(frame) === MAX_STRIDE) strides.push([])
  return strides.filter(({ length }) => length > 0)
}

function beginsChange(previous: PlaybackSample, sample: PlaybackSample): boolean {
  return sample.storage.at(-1) !== previous.storage.at(-1)
}
