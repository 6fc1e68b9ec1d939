/** The parts of a story's run that imitate the playground: its past, its client and its sample writes. */
import type { Recording } from '../../model/recording/recording.ts'
import { burstWrite, gapAfter } from '../../model/input/burst.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import { type SimMicros, posAtEndOfInstant } from '../../model/position.ts'
import { createPlaygroundRecording, PLAYGROUND_START_POS } from '../../model/recording/default-recordings.ts'
import { StoryError } from '../../story/page/page.ts'
import type { StoryLineAction } from '../../story/page/script-line.ts'
import type { LabScriptLine } from '../../story/script/lab-script.ts'
import type { Simulation } from '../cluster/simulation.ts'
import type { LabScriptRunner } from '../script/lab-runner.ts'
import type { EvaluatedStoryCaption } from './step-captions.ts'

/** The time between a step's end and the next input, whose motion would otherwise belong to both steps. */
export const STEP_GAP_MICROS: SimMicros = 200

/** Plays a new cluster up to the moment at which the playground opens it. */
export function playPlaygroundPast(runner: LabScriptRunner, { seed, config }: Recording): void {
  for (const { pos, input } of createPlaygroundRecording(seed, config).inputs) {
    runner.runTo(pos)
    runner.act(input)
  }
  runner.runTo(PLAYGROUND_START_POS)
}

/** Makes an etcdctl line the reader's own request to the leader, unless it names a client or endpoints. */
export function asReadersLine(line: LabScriptLine, sim: Simulation): LabScriptLine {
  const { action } = line
  if (action.kind !== 'etcdctl' || action.tool !== 'etcdctl') return line
  const url = line.text.includes('--endpoints') ? undefined : sim.leader()?.identity.clientURLs[0]
  const argv = url === undefined ? action.argv : [[`--endpoints=${url}`], ...action.argv]
  return { ...line, action: { ...action, argv, client: action.client ?? USER_CLIENT_NAME } }
}

/** Runs a `write` line. Large values all go to one key. Throws `StoryError` if there is no leader to send them to. */
export function sendSampleWrites(
  runner: LabScriptRunner,
  { count, bytes }: Extract<StoryLineAction, { readonly kind: 'write' }>,
  line: number,
): void {
  const { sim } = runner
  for (let i = 0; i < count; i++) {
    const leader = sim.leader()?.name
    if (leader === undefined) throw new StoryError(line, 'there is no leader to write to')
    const error = runner.act({
      kind: 'client',
      client: USER_CLIENT_NAME,
      request: burstWrite(sim.requestCount, bytes),
      to: [leader],
    })
    if (error !== null) throw new StoryError(line, error)
    const gap = gapAfter(i, bytes)
    if (gap > 0) runner.runTo(posAtEndOfInstant(sim.pos.at + gap))
  }
}

/** Has the spotlights on the revisions keep columns free for a run's writes, so that none moves when they arrive. */
export function reserveRevisions(
  captions: Map<number, EvaluatedStoryCaption>,
  first: number,
  last: number,
): void {
  for (const [index, caption] of captions)
    if (caption.emphasis?.mode === 'spotlight' && caption.sideView.view === 'revisions')
      captions.set(index, {
        ...caption,
        emphasis: { ...caption.emphasis, upcomingRevisions: { first, last } },
      })
}
