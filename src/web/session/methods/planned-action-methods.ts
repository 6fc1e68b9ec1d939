import type { StoreApi } from 'zustand/vanilla'

import type { Name } from '../../../model/name.ts'
import type { Pos } from '../../../model/position.ts'
import type { PlanGoal, PlanObstacle, PlanOutcome, StorageAction } from '../../../model/steps/plan.ts'
import type { RunCommands } from '../../../model/protocol/messages.ts'
import { MAX_PLAYGROUND_MEMBERS } from '../../../model/recording/default-members.ts'
import type { DemoId } from '../../../model/steps/demos.ts'
import type { CatalogTranslator } from '../../../i18n/catalog.ts'
import { formatStepCaption } from '../../../i18n/captions.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { createCatalogTranslator } from '../../../i18n/translator.ts'
import { selectPlaybackMode, type UiModesActor } from '../modes/modes.ts'
import type { NoticePublisher } from '../notice-publisher.ts'
import type { FramePlayer } from '../run/frame-player.ts'
import type { StepActor } from '../steps/step-machine.ts'
import { stepViewToViewState } from '../steps/step-view.ts'
import type { WorkerRunManager } from '../run/run-manager.ts'
import type { AppState } from '../store/app-state.ts'

/** Session methods that record several timed inputs as one undo step. Obstacles are reported as a `notice`. */
export interface PlannedActionMethods {
  /**
   * Sends `member add` and, unless `start` is false, starts the new member once etcd accepts it. If etcd would refuse
   * only because of an election or connections younger than 5 s, fast-forwards past that first. `restarts` is a member to bring
   * back before all that.
   */
  addMember(options?: {
    readonly learner?: boolean
    readonly start?: boolean
    readonly restarts?: Name
  }): Promise<void>
  /** Sends `member remove` for a running or dead member, and with `replace` adds a new one. Waits like `addMember`. */
  removeMember(member: Name, options?: { readonly replace?: boolean }): Promise<void>
  /**
   * Restarts or reconnects a member that is behind, and has it campaign when the others will reject it. If there is a
   * leader, this only offers to crash it, unless `crashesLeader` is set.
   */
  askForVotes(member: Name, options?: { readonly crashesLeader?: boolean }): Promise<void>
  /** Performs an action on a member's storage, repairing the cluster first if necessary. */
  actOnStorage(action: StorageAction, member: Name): Promise<void>
  /**
   * Plays a demo on the user's cluster, repairing it first if necessary. With reduced motion, shows its first step and
   * waits for Next. Resolves when it has started.
   */
  playDemo(id: DemoId): Promise<void>
  /** Replaces the current demo with its contrasting case. */
  playWhatIf(): Promise<void>
  /** Ends the current demo, removes its faults and returns to free play. */
  endDemo(): Promise<void>
}

/** Has the worker plan a goal, by default at the playhead. Resolves to null if it fails, after showing why. */
export type RequestPlan = (
  goal: PlanGoal,
  getOptions?: () => Partial<Omit<RunCommands['plan']['request'], 'goal'>>,
) => Promise<Extract<PlanOutcome, { kind: 'planned' }> | null>

export function createPlanRequester(
  store: StoreApi<AppState>,
  frames: FramePlayer,
  run: WorkerRunManager,
  notices: NoticePublisher,
  player: StepActor,
): RequestPlan {
  let latest: PlanGoal | null = null
  return async (goal, getOptions) => {
    const hasCaptions = goal.kind === 'demo'
    if (hasCaptions) {
      latest = goal
      player.send({ type: 'PLAN' })
    }
    const response = run.reportIfError(
      await run.change(() => ({ kind: 'plan', at: frames.actionPos(), goal, ...getOptions?.() })),
    )
    if (hasCaptions && latest !== goal) return null
    const outcome = response.ok ? response.value : null
    if (outcome?.kind === 'planned') {
      store.setState(({ view }) => ({ view: { ...view, showsFirstActionHint: false } }))
      // The user may have gone elsewhere in the meantime.
      return hasCaptions && !player.getSnapshot().matches('planning') ? null : outcome
    }
    if (hasCaptions) player.send({ type: 'CLOSE' })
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
}

export function createPlannedActionMethods(
  store: StoreApi<AppState>,
  modes: UiModesActor,
  notices: NoticePublisher,
  player: StepActor,
  plan: RequestPlan,
): PlannedActionMethods {
  const isMotionReduced = (): boolean => store.getState().view.motion === 'reduced'

  const act = async (goal: PlanGoal): Promise<void> => {
    const { embed, lang } = store.getState().view
    // Going straight to the end would be a seek.
    if (embed?.lock === 'seek' || (goal.kind === 'storage' && !isMotionReduced()))
      modes.send({ type: 'PLAY' })
    let skipsSteps = false
    const outcome = await plan(goal, () => {
      // This is decided last, because the caller may resume playback right after asking.
      skipsSteps = selectPlaybackMode(modes.getSnapshot()) !== 'playing'
      return { skipsSteps }
    })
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
      at && (() => ({ at })),
    )
    if (outcome === null) return
    const { start, steps, whatIf } = outcome
    notices.dismiss()
    player.send({ type: 'OPEN', sequence: { kind: 'demo', id, start, steps, whatIf } })
  }

  return {
    addMember: (options) => act({ kind: 'add-member', learner: false, start: true, ...options }),
    removeMember: (member, options) => act({ kind: 'remove-member', member, ...options }),
    askForVotes: (member, { crashesLeader = false } = {}) =>
      act({ kind: 'ask-for-votes', member, crashesLeader }),
    actOnStorage: (action, member) => act({ kind: 'storage', action, member }),
    playDemo: (id) => playDemo(id),
    playWhatIf: async () => {
      const { sequence } = player.getSnapshot().context
      if (sequence?.kind === 'demo') await playDemo(sequence.id, sequence.start)
    },
    endDemo: async () => {
      player.send({ type: 'CLOSE' })
      if (!isMotionReduced()) modes.send({ type: 'PLAY' })
      await plan({ kind: 'end-demo' })
    },
  }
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
