import { useT } from '../kit/use-t.ts'
import { useApp, useIsLive, useSession } from '../../session/session-context.tsx'
import { selectIsTrafficOn } from '../../session/store/app-state.ts'
import { playAction } from '../shared/session-actions.ts'
import { isNetworkFaulty, togglePartition } from '../shared/fault-inputs.ts'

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
  const [isPlayground, isTrafficOn, isFaulty, canUndo, canRedo] = useApp((state) => [
    state.route.page === 'playground',
    selectIsTrafficOn(state),
    state.moment !== null && isNetworkFaulty(state.moment.world),
    state.run.undoable,
    state.run.redoable,
  ])
  const isLive = useIsLive()
  const act = (id: string, label: string, change: () => Promise<void>): BarAction => ({
    id,
    label,
    run: () => playAction(session, change),
  })
  const write = act('write', t('actions.write'), () => session.writeSample())
  const partition = {
    id: 'partition',
    label: t(isFaulty ? 'stage.heal' : 'stage.partition'),
    run: () => togglePartition(session),
  }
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
    network: [partition],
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
  }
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
