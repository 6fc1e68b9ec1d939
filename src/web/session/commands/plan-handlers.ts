import type { Pos } from '../../../model/position.ts'
import type { PlanGoal, PlanObstacle } from '../../../model/steps/plan.ts'
import type { RunCommands } from '../../../model/protocol/messages.ts'
import { MAX_PLAYGROUND_MEMBERS } from '../../../model/recording/default-members.ts'
import type { DemoId } from '../../../model/steps/demos.ts'
import type { CatalogTranslator } from '../../../i18n/catalog.ts'
import { formatStepCaption } from '../../../i18n/captions.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { createCatalogTranslator } from '../../../i18n/translator.ts'
import { selectPlaybackMode } from '../modes/modes.ts'
import { stepViewToViewState } from '../steps/step-view.ts'
import type { SessionParts } from '../session-parts.ts'
import type { CommandHandlers } from './command.ts'

/** Creates the handlers of the commands that record several timed inputs as one undo step. */
export function createPlanHandlers({ store, frames, run, modes, notices, player, commands }: SessionParts) {
  /** Has the worker plan a goal, by default at the playhead. Resolves to null if it fails, after showing why. */
  const plan = async (goal: PlanGoal, options?: Partial<Omit<RunCommands['plan']['request'], 'goal'>>) => {
    const response = run.reportIfError(
      await run.request({ kind: 'plan', at: frames.actionPos(), goal, ...options }),
    )
    const outcome = response.ok ? response.value : null
    if (outcome?.kind === 'planned') {
      store.setState(({ view }) => ({ view: { ...view, showsFirstActionHint: false } }))
      return outcome
    }
    if (outcome !== null) {
      const t = createCatalogTranslator('showMe', store.getState().view.lang)
      const { obstacle } = outcome
      notices.show('info', describeObstacle(t, obstacle), {
        ...((goal.kind === 'demo' || goal.kind === 'storage') && !run.isLive && { offersReset: true }),
        ...(goal.kind === 'ask-for-votes' && { isCaption: true }),
        ...(obstacle.why === 'has-leader' && { candidate: obstacle.member }),
      })
    }
    return null
  }

  const isMotionReduced = (): boolean => store.getState().view.motion === 'reduced'

  const act = async (goal: PlanGoal): Promise<void> => {
    const { embed, lang } = store.getState().view
    // Going straight to the end would be a seek.
    if (embed?.lock === 'seek' || (goal.kind === 'storage' && !isMotionReduced()))
      await commands.perform({ type: 'playFreely' })
    const skipsSteps = selectPlaybackMode(modes.getSnapshot()) !== 'playing'
    const outcome = await plan(goal, { skipsSteps })
    const steps = outcome?.steps ?? []
    if (steps.length === 0) return
    if (!skipsSteps) return player.send({ type: 'OPEN', sequence: { kind: 'action', steps } })
    const shown = steps.at(-1)?.view
    if (shown != null) store.setState(({ view }) => ({ view: { ...view, ...stepViewToViewState(shown) } }))
    const caption = steps.find((step) => step.caption !== null)?.caption
    if (caption != null)
      notices.show('info', partsToPlainText(formatStepCaption(caption, lang)), { isCaption: true })
  }

  const playDemo = async (id: DemoId, at?: Pos): Promise<void> => {
    // This comes first because the worker simulates the plan in coarse frames if the speed is high.
    player.send({ type: 'SPEED', speed: 'auto' })
    const outcome = await plan(
      { kind: 'demo', id, isWhatIf: at !== undefined, inside: store.getState().view.inside },
      at && { at },
    )
    if (outcome === null) return
    const { start, steps, whatIf } = outcome
    notices.dismiss()
    player.send({ type: 'OPEN', sequence: { kind: 'demo', id, start, steps, whatIf } })
  }

  return {
    plan: ({ goal }) => act(goal),
    playDemo: ({ id }) => playDemo(id),
    playWhatIf: async () => {
      const { sequence } = player.getSnapshot().context
      if (sequence?.kind === 'demo') await playDemo(sequence.id, sequence.start)
    },
    endDemo: async () => {
      player.send({ type: 'CLOSE' })
      if (!isMotionReduced()) modes.send({ type: 'PLAY' })
      await plan({ kind: 'end-demo' })
    },
  } satisfies Partial<CommandHandlers>
}

function describeObstacle(t: CatalogTranslator<'showMe'>, obstacle: PlanObstacle): string {
  switch (obstacle.why) {
    case 'member-limit':
      return t('member-limit', { max: MAX_PLAYGROUND_MEMBERS })
    case 'majority-lost':
      return t('majority-lost', obstacle)
    case 'walSegmentBytes':
    case 'snapshotCount':
    case 'snapshotCatchUpEntries':
    case 'maxWals':
      return t(obstacle.why, obstacle)
    case 'write-rejected':
      return t('write-rejected', obstacle)
    case 'has-leader':
      return t('has-leader', obstacle)
    case 'nobody-ahead':
      return t('nobody-ahead', obstacle)
    case 'not-voter':
    case 'cannot-start':
    case 'catches-up':
    case 'no-answer':
      return t(obstacle.why, obstacle)
    default:
      return t(obstacle.why)
  }
}
