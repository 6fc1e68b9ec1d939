import { samplePair } from '../../model/input/example-words.ts'
import { WORKLOAD_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Pos } from '../../model/position.ts'
import type { StorySideViewSpec } from '../page/side-view.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../model/recording/default-recordings.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { hasTrait, type PlaygroundView } from '../../model/view.ts'

/** How one view of `<etcd-scope playground>` starts. */
export interface EmbeddedPlayground {
  readonly recording: Recording
  readonly at: Pos
  /** The stage's content, in the form of a story's `show` line. */
  readonly sideView: StorySideViewSpec
}

/** The member that wins the first election. A test verifies this. */
const LEADER = 'n3'

/** Returns a settled cluster that has had `writes` sample writes. It has no background traffic, so the reader causes every change. */
function createPlayground(writes: number, view: PlaygroundView, pairAt = samplePair): EmbeddedPlayground {
  const inputs = Array.from({ length: writes }, (_, i): Recording['inputs'][number] => ({
    pos: { at: 1_500_000 + i * 100_000, seq: 0 },
    input: {
      kind: 'client',
      client: WORKLOAD_CLIENT_NAME,
      request: { verb: 'put', ...pairAt(i) },
      to: [LEADER],
    },
  }))
  return {
    recording: { ...DEFAULT_RECORDING, inputs },
    at: PLAYGROUND_START_POS,
    sideView: { view, args: hasTrait(view, 'hasMember') ? [LEADER] : [] },
  }
}

/** One key keeps the five members' rows calm. *Write a key* goes on with `tea=hot`. */
const TEAS = ['iced', 'cold', 'warm']

export const EMBEDDED_PLAYGROUNDS = {
  cluster: createPlayground(TEAS.length, 'cluster', (i) => ({ key: 'tea', value: TEAS[i] ?? '' })),
  logs: createPlayground(3, 'logs'),
  wal: createPlayground(6, 'wal'),
  revisions: createPlayground(5, 'revisions'),
  inside: createPlayground(4, 'inside'),
} as const satisfies Record<PlaygroundView, EmbeddedPlayground>
