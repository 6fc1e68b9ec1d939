import { expect, test } from 'vitest'

import { INVARIANT_CHECKERS } from '../../src/sim/cluster/checkers/index.ts'
import { CommittedLog } from '../../src/sim/cluster/checkers/leader-completeness.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { deepSnapshotObject } from '../support/state-snapshot.ts'
import { posAtEndOfInstant, type Pos } from '../../src/model/position.ts'
import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../src/model/recording/recording.ts'
import { MINOR_VERSIONS } from '../../src/model/releases/release-name.ts'
import { RequestTracker } from '../../src/worker/frames/request-tracker.ts'
import { RunObservers } from '../../src/worker/run/run-analyzer.ts'
import { parseGoldenRecording, readGoldenRecordings } from '../recordings/play.ts'
import { Rehearsal } from '../../src/worker/plan/rehearsal.ts'
import { classesWithClone, findCloneables, findUncopiedFields } from '../support/clone-fields.ts'

const RECORDINGS = readGoldenRecordings().filter((_, index) => index % 40 === 0)

/** Fields that `clone` deliberately does not copy, grouped by reason. */
const UNCOPIED_FIELDS: readonly string[] = [
  // Used only within a step, and empty afterward.
  'SimClusterState.unreachable',
  'SimClusterState.pendingExits',
  // Copied whole by `structuredClone`, in which a marker loses its identity.
  'ActivityRecognizer.state',
  // Rebuilt from the cloned members.
  'SimClusterState.hosts',
  'SimClusterState.byName',
  'SimClusterState.byId',
]

test('every class with a clone method copies all of its fields', () => {
  // Some classes are used only by one release, so run them all.
  const runs = MINOR_VERSIONS.map((release) => {
    const config = defaultClusterConfig(3, release)
    const run = new ObservedRun({ version: RECORDING_VERSION, seed: 1, config, inputs: [] })
    run.runTo(posAtEndOfInstant(5_000_000))
    return run
  })
  const found = findCloneables([
    ...runs,
    new CommittedLog(),
    new Rehearsal(
      RecordingPlayer.start({
        version: RECORDING_VERSION,
        seed: 1,
        config: defaultClusterConfig(3),
        inputs: [],
      }).sim,
    ),
  ])
  found.delete(ObservedRun.name)
  expect([...found.keys()].sort()).toEqual(classesWithClone('src'))
  expect([...found.values()].flatMap(findUncopiedFields).sort()).toEqual([...UNCOPIED_FIELDS].sort())
})

test('a clone is independent of its original and continues identically', () => {
  for (const { recording } of RECORDINGS) {
    const { end, ...opened } = parseGoldenRecording(recording)
    const original = new ObservedRun(opened)
    original.runTo({ at: Math.floor(end.at / 2), seq: 0 })
    const clone = original.clone()
    const stateAtClone = clone.state()
    expect(stateAtClone).toEqual(original.state())
    original.runTo(end)
    expect(clone.state()).toEqual(stateAtClone)
    const last = original.state()
    clone.runTo(end)
    expect(clone.state()).toEqual(last)
    expect(original.state()).toEqual(last)
  }
})

/** A run together with all of its observers. */
class ObservedRun {
  private readonly player
  private readonly watch
  private readonly requests

  constructor(
    recording: Recording,
    player = RecordingPlayer.start(recording),
    watch = RunObservers.start(recording, INVARIANT_CHECKERS),
    requests = new RequestTracker(),
  ) {
    this.player = player
    this.watch = watch
    this.requests = requests
  }

  runTo(pos: Pos): void {
    this.player.runTo(pos, (sim) => {
      for (const event of sim.trace.since(this.watch.traced)) {
        this.requests.observe(event, sim)
      }
      this.watch.observe(sim)
    })
  }

  clone(): ObservedRun {
    const { player, watch, requests } = this
    return new ObservedRun(player.recording, player.clone(), watch.clone(), requests.clone())
  }

  state(): unknown {
    return deepSnapshotObject([this.player.sim, this.watch.recognizer, this.requests])
  }
}
