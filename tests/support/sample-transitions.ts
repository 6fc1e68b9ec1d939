import type { PlaybackSample } from './playback-samples.ts'
import { IS_NIGHTLY_SCALE } from './scale.ts'

/** The occurrences of each kind of change that CI draws. The later ones find the picture fuller. */
const OCCURRENCES = [1, 3, 9, 27, 81]

/**
 * Yields every frame of some of the changes inside a member, starting one frame before each, and null where frames are
 * left out. Most of a run repeats the few changes of a write. At the nightly scale, nothing is left out.
 */
export function* sampleTransitions(samples: Iterable<PlaybackSample>): Generator<PlaybackSample | null> {
  const counts = new Map<string, number>()
  let previous: PlaybackSample | undefined
  let isDrawn = true
  for (const sample of samples) {
    const step = sample.storage.at(-1)
    if (previous !== undefined && step !== previous.storage.at(-1)) {
      const kind = [...new Set(step?.causes)].join()
      const count = (counts.get(kind) ?? 0) + 1
      counts.set(kind, count)
      const wasDrawn = isDrawn
      isDrawn = IS_NIGHTLY_SCALE || OCCURRENCES.includes(count)
      if (isDrawn && !wasDrawn) yield* [null, previous]
    }
    if (isDrawn) yield sample
    previous = sample
  }
}
