import { samplePair } from '../../../model/input/client-request.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { useT } from '../kit/use-t.ts'
import { selectStorage } from '../../session/inside-member.ts'
import type { ArmedStageTool } from '../../session/modes/mode-events.ts'
import { useApp, useIsLive, useSession, useUiModeSelector } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import { selectIsTrafficOn, type AppState } from '../../session/store/app-state.ts'
import { playAction } from '../shared/session-actions.ts'
import { selectArmedTool } from '../../session/modes/modes.ts'
import type { Name } from '../../../model/name.ts'

/** An action that the bar shows as a button or as a menu item. */
export interface BarAction {
  /** Identifies the button, so that it keeps the focus when its label changes. */
  readonly id: string
  readonly label: string
  readonly hint?: string
  /** Replaces a label that may be too long for a phone's row. */
  readonly shortLabel?: string | undefined
  readonly isDisabled?: boolean
  /** Set for a tool, which a second press puts away. */
  readonly isPressed?: boolean
  readonly run: () => void
}

/** Returns the action bar's actions. `traffic` and `reset` are empty in exercises and editors, which own their run. `undo`, `redo` and `reset` are empty in a live run. */
export function useBarActions() {
  const t = useT()
  const session = useSession()
  const [isPlayground, isTrafficOn, isNetworkFaulty, canUndo, canRedo] = useApp((state) => {
    const links = state.moment?.world.links
    return [
      state.route.page === 'playground',
      selectIsTrafficOn(state),
      links !== undefined && (links.groups !== null || links.cuts.length > 0),
      state.run.undoable,
      state.run.redoable,
    ]
  })
  const isLive = useIsLive()
  const armed = useUiModeSelector(selectArmedTool)
  const act = (id: string, label: string, change: () => Promise<void>): BarAction => ({
    id,
    label,
    run: () => playAction(session, change),
  })
  const arm = (label: string, tool: ArmedStageTool): BarAction => ({
    id: tool.kind,
    label,
    isPressed: armed?.kind === tool.kind,
    run: () => session.armTool(armed?.kind === tool.kind ? null : tool),
  })
  const write = act('write', t('actions.write'), async () => {
    // Keep a request that the user has typed but not sent.
    const draft = session.store.getState().view.clientForm
    prefillWrite(session)
    const sent = session.sendForm()
    session.updateForm(draft)
    await sent
  })
  const partition = arm(t('stage.partition'), { kind: 'partition', side: [] })
  const heal = act('partition', t('stage.heal'), () => session.act({ kind: 'heal' }))
  const traffic = act('traffic', t(isTrafficOn ? 'actions.trafficOn' : 'actions.trafficOff'), () =>
    session.setTraffic(!isTrafficOn),
  )
  const reset = {
    id: 'reset',
    label: t('actions.reset'),
    hint: t('actions.resetHint'),
    run: () => void session.resetRun(),
  }
  return {
    write: { ...write, hint: t('actions.writeHint') },
    addMember: act('add', t('actions.addMember'), () => session.addMember()),
    network: isNetworkFaulty ? [heal, partition] : [partition],
    traffic: isPlayground ? [{ ...traffic, hint: t('actions.trafficHint') }] : [],
    undo: isLive
      ? []
      : [
          {
            id: 'undo',
            label: t('shell.undo'),
            hint: 'Ctrl+Z',
            isDisabled: !canUndo,
            run: () => void session.undo(),
          },
        ],
    redo: isLive
      ? []
      : [
          {
            id: 'redo',
            label: t('shell.redo'),
            hint: 'Ctrl+Shift+Z',
            isDisabled: !canRedo,
            run: () => void session.redo(),
          },
        ],
    reset: isPlayground && !isLive ? [reset] : [],
    tools: [
      arm(t('actions.removeMember'), { kind: 'remove' }),
      arm(t('actions.pauseMember'), { kind: 'pause' }),
      arm(t('actions.cutLink'), { kind: 'cut', from: null }),
      arm(t('actions.slowDisk'), { kind: 'slow-disk' }),
    ],
  }
}

/** Background traffic starts with the first samples, so the user's writes start well after them. */
const SAMPLE_OFFSET = 14

/** Returns the opened member if it accepts writes, which a learner does not. */
export function selectOpenedVoter({ view, moment }: AppState): Name | null {
  const member = moment?.world.members.find(({ name }) => name === view.inside)
  return member?.status === 'running' && member.isVoter ? member.name : null
}

/**
 * Fills the client form with a sample write to the opened member or the leader. The sample changes with each input in the
 * recording, but in an opened member it goes to the key that the user watches or has just deleted, if any.
 */
export function prefillWrite(session: Session): void {
  const state = session.store.getState()
  const watch = selectStorage(state)?.revisions?.watches.find(({ client }) => client === USER_CLIENT_NAME)
  const last = session.recording().inputs.at(-1)?.input
  const deleted = last?.kind === 'client' && last.request.verb === 'del' ? last.request.key : undefined
  const key = watch?.key ?? (state.view.inside === null ? undefined : deleted)
  session.updateForm({
    verb: 'put',
    ...samplePair(SAMPLE_OFFSET + session.recording().inputs.length),
    ...(key !== undefined && { key }),
    to: selectOpenedVoter(state),
  })
}

/** Returns a Restart action for each member that has crashed and still belongs to the cluster. */
export function useRestartActions(): readonly BarAction[] {
  const t = useT()
  const session = useSession()
  const names = useApp(({ moment }) =>
    (moment?.world.members ?? [])
      .filter(
        ({ status, unstarted, isVoter, isLearner }) =>
          status === 'down' && !unstarted && (isVoter || isLearner),
      )
      .map(({ name }) => name),
  )
  return names.map((name) => ({
    id: 'restart',
    label: t('actions.restartMember', { name }),
    run: () => playAction(session, () => session.act({ kind: 'restart', member: name })),
  }))
}
