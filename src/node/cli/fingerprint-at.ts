import { Player } from '../../sim/cluster/player.ts'
import { computeFingerprint, type LinkFingerprint } from '../../model/recording/link-fingerprint.ts'
import type { Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { WriteOutcomeIndex } from '../../model/explain/write-outcomes.ts'
import { projectWorld } from '../../worker/views/world.ts'

/** Replays a recording up to `at` and returns the fingerprint that a link stores in its `expect` parameter. */
export function fingerprintAt(recording: Recording, at: Pos): LinkFingerprint {
  const player = Player.start(recording)
  player.runTo(at)
  return computeFingerprint(
    projectWorld(player.sim, { violations: [], checkers: 0, outcomes: new WriteOutcomeIndex() }),
  )
}
