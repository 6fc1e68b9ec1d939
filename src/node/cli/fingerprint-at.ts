import { RecordingPlayer } from '../../sim/cluster/player.ts'
import { computeLinkFingerprint, type ShareLinkFingerprint } from '../../model/recording/link-fingerprint.ts'
import type { Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { WriteOutcomeIndex } from '../../model/explain/write-outcomes.ts'
import { buildWorldFromSim } from '../../worker/views/world.ts'

/** Replays a recording up to `at` and returns the fingerprint that a link stores in its `expect` parameter. */
export function linkFingerprintAt(recording: Recording, at: Pos): ShareLinkFingerprint {
  const player = RecordingPlayer.start(recording)
  player.runTo(at)
  return computeLinkFingerprint(
    buildWorldFromSim(player.sim, { violations: [], checkers: 0, outcomes: new WriteOutcomeIndex() }),
  )
}
