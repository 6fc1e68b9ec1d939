import { BACKGROUND_CLIENT } from '../input/client-name.ts'
import { pageConfig } from './config.ts'
import type { Pos } from '../position.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from './recording.ts'

/**
 * What the page shows when its address names no run: boot, an election that n3 wins at once, the background client puts three
 * keys, then calm with one put a virtual second.
 */
export const OPENING: Recording = {
  version: RECORDING_VERSION,
  seed: 12,
  config: pageConfig(5),
  inputs: ['apple', 'banana', 'cherry'].map((key, i): RecordedInput => ({
    pos: { at: 1_500_000 + i * 250_000, seq: 0 },
    input: {
      kind: 'client',
      client: BACKGROUND_CLIENT,
      request: { verb: 'put', key, value: `v${i + 1}` },
      to: ['n3'],
    },
  })),
}

/**
 * What whoever comes for the first time sees: five members with a list of two words, n3 leads. One link is slow, so that there is a
 * server that gets a word later than the others.
 */
export const GREETING: Recording = {
  version: RECORDING_VERSION,
  seed: 12,
  config: { ...pageConfig(5), workload: 0 },
  inputs: [
    ...['milk', 'eggs'].map((key, i): RecordedInput => ({
      pos: { at: 1_300_000 + i * 100_000, seq: 0 },
      input: {
        kind: 'client',
        client: BACKGROUND_CLIENT,
        request: { verb: 'put', key, value: '1' },
        to: ['n3'],
      },
    })),
    { pos: { at: 1_600_000, seq: 0 }, input: { kind: 'latency', from: 'n3', to: 'n5', micros: 150_000 } },
  ],
}

/** The election is over by then, and everybody has both words: a test holds the run against it. */
export const GREETED_AT: Pos = { at: 1_900_000, seq: 0 }
