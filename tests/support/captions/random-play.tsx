/** Plays the playground as an impatient reader would, and reports what the page says meanwhile. */
import { Rng } from '../../../src/base/rng.ts'
import type { TraceEvent } from '../../../src/model/events/trace.ts'
import type { World } from '../../../src/model/frames/world.ts'
import type { ClientRequest } from '../../../src/model/input/client-request.ts'
import { getSimInputSpec, SIM_INPUT_KINDS } from '../../../src/model/input/input.ts'
import { comparePos, type Pos } from '../../../src/model/position.ts'
import { configWithPaper } from '../../../src/model/raft-logs/config.ts'
import {
  type ClusterConfig,
  configWithRelease,
  defaultAppClusterConfig,
  SAFETY_RULES,
} from '../../../src/model/recording/config.ts'
import {
  createPlaygroundRecording,
  DEFAULT_RECORDING,
} from '../../../src/model/recording/default-recordings.ts'
import type { Recording } from '../../../src/model/recording/recording.ts'
import { MINOR_VERSIONS } from '../../../src/model/releases/releases.ts'
import { RecordingPlayer } from '../../../src/sim/cluster/player.ts'
import { createLinkCutFaults, createPowerInput } from '../../../src/web/session/fault-inputs.ts'
import type { Session } from '../../../src/web/session/session.ts'
import { CaptionLinks } from '../../../src/web/ui/captions/CaptionLinks.tsx'
import { computeCaption } from '../../../src/web/ui/captions/use-caption.ts'
import { StatusPill } from '../../../src/web/ui/stage/controls/StatusPill.tsx'
import { randomFuzzInput } from '../fuzz/random-input.ts'
import { driveSession } from '../session-driver.ts'
import { renderTexts } from '../static-session.tsx'
import type { CaptionSample } from './facts.ts'
import { VIEW_NAMES, type ViewName } from '../../../src/model/view.ts'

/** One look at the page. `pill` and `links` are the texts that their components render. */
export interface PageSample extends CaptionSample {
  readonly view: ViewName
  readonly pill: string
  readonly links: readonly string[]
  readonly isPaused: boolean
  /** Returns all events so far. `events` has only the recent ones. */
  readonly listHistory: () => readonly TraceEvent[]
}

const ACTIONS_PER_RUN = 12
const SAMPLE_MS = 400
/** The number of samples between two actions. Most actions begin before the last one has played out. */
const GAPS = [0, 1, 2, 4, 8, 16, 30]
const FAULTS = SIM_INPUT_KINDS.filter((kind) => kind !== 'client' && getSimInputSpec(kind).fuzzWeight > 0)

/** The clusters that *New cluster* and the URL can set up. Seeds take them in turn. */
export const PRESETS: readonly ((config: ClusterConfig, rng: Rng) => ClusterConfig)[] = [
  (config) => config,
  (config) => withMembers(config, 3),
  (config, rng) => withMembers(config, rng.pick([1, 2, 4, 7, 9])),
  (config) => configWithPaper(config, true),
  (config, rng) => configWithRelease(config, rng.pick(MINOR_VERSIONS)),
  (config) => ({ ...withMembers(config, 3), workload: 2 }),
  (config, rng) => ({ ...config, rulesOff: [rng.pick(SAFETY_RULES)] }),
  (config) => ({ ...withMembers(config, 3), quotaBytes: 28_000 }),
]

/** Yields each frame twice: as it plays, and as a pause would show it. */
export async function* playRandomly(seed: number): AsyncGenerator<PageSample> {
  const rng = Rng.fromSeed(seed).fork('captions')
  const config = PRESETS[seed % PRESETS.length]!(DEFAULT_RECORDING.config, rng)
  const { session, playFor } = await driveSession({ recording: createPlaygroundRecording(seed, config) })
  // On a server, zustand renders the initial state.
  session.store.getInitialState = session.store.getState
  try {
    for (let i = 0; i < ACTIONS_PER_RUN; i++) {
      const { world } = session.store.getState().moment!
      session.playFreely()
      void rng.pick(listActions(session, world, rng))()
      for (let left = rng.pick(GAPS); left > 0; left--) {
        if (rng.chance(1, 16))
          session.switchView(rng.pick(['cluster', ...VIEW_NAMES]), rng.pick(world.members).name)
        await playFor(SAMPLE_MS)
        yield* [false, true].map((isPaused) => samplePage(session, isPaused))
      }
    }
  } finally {
    session.dispose()
  }
}

export function listActions(
  session: Session,
  { members }: World,
  rng: Rng,
): readonly (() => Promise<void>)[] {
  const names = members.map(({ name }) => name)
  const member = rng.pick(members)
  const { name } = member
  const send = (request: ClientRequest) => () =>
    session.act({ kind: 'client', client: 'you', request, to: [name] })
  const power = () => session.act(createPowerInput(member))
  const fault = () => session.act(randomFuzzInput(rng.pick(FAULTS), rng, names) ?? { kind: 'heal' })
  const powerAll = (isDown: boolean) => async () => {
    for (const one of members.filter(({ status }) => (status === 'down') === isDown))
      await session.act(createPowerInput(one))
  }
  return [
    ...[power, power, power, fault, fault, fault],
    powerAll(true),
    () => session.writeSample(),
    send({ verb: 'put', key: 'pet', value: 'owl' }),
    send({ verb: 'get', key: 'pet', serializable: false }),
    send({ verb: 'get', key: 'pet', serializable: true }),
    () => session.isolate(rng.pick([name, null])),
    () => session.act(...createLinkCutFaults(name, rng.pick(names))),
    () => session.act({ kind: 'heal' }),
    () => session.actOnStorage(rng.pick(['write-ten', 'write-ten', 'fill-page', 'torn-write']), name),
    rng.pick([
      powerAll(false),
      () => session.addMember({ learner: rng.chance(1, 2) }),
      () => session.removeMember(name),
      () => session.askForVotes(name),
      () => session.undo(),
    ]),
  ]
}

export function samplePage(session: Session, isPaused: boolean): PageSample {
  const { moment, view, run } = session.store.getState()
  const caption = computeCaption(session, 'en', { isPaused })
  return {
    world: moment!.world,
    events: moment!.events,
    at: session.clock().at,
    view: view.stage.kind,
    pill: renderTexts(<StatusPill />, session).join(' '),
    links: renderTexts(<CaptionLinks caption={caption} room={2} />, session),
    caption,
    isPaused,
    listHistory: () => replayUntil(run.recording!, moment!.pos),
  }
}

const PLAYERS = new WeakMap<Recording, RecordingPlayer>()

function replayUntil(recording: Recording, pos: Pos): readonly TraceEvent[] {
  const last = PLAYERS.get(recording)
  const player =
    last !== undefined && comparePos(last.sim.pos, pos) <= 0 ? last : RecordingPlayer.start(recording)
  PLAYERS.set(recording, player)
  player.runTo(pos)
  return player.sim.trace.since(0)
}

function withMembers(config: ClusterConfig, count: number): ClusterConfig {
  return { ...config, initialCluster: defaultAppClusterConfig(count).initialCluster }
}
