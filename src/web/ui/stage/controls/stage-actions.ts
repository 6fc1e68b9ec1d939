import type { Translator } from '../../../../i18n/translator.ts'
import type { MemberView, World } from '../../../../model/frames/world.ts'
import { USER_CLIENT_NAME } from '../../../../model/input/client-name.ts'
import type { Name } from '../../../../model/name.ts'
import type { Input } from '../../../../model/input/input.ts'
import { isNetworkLinkUp } from '../../../../model/frames/reachability.ts'
import type { SelectableStageItem } from '../../../../model/frames/emphasis.ts'
import {
  createLinkCutFaults,
  createSlowDiskFault,
  SLOW_FSYNC_MICROS,
  createPartitionFault,
} from '../../shared/fault-inputs.ts'

/** An action on a stage selection: a label, and either the inputs to send or the view to open. */
export interface StageAction {
  readonly id: string
  readonly label: string
  readonly inputs: readonly Input[]
  /** The member whose server log the action opens. */
  readonly log?: Name
  /** The member that the action shows from the inside. */
  readonly inside?: Name
  /** The member whose Raft state the action opens. */
  readonly state?: Name
  /** The member that the action removes from the cluster. */
  readonly remove?: Name
  /** Whether a new member takes the removed one's place. */
  readonly replace?: boolean
  /** The client whose form the action opens, and the member to send the write to. */
  readonly write?: { readonly client: Name; readonly to: Name }
}

const DELAY_MICROS = 50_000

/** Returns the actions currently available for a stage target, primary action first. */
export function getStageActions(
  target: SelectableStageItem,
  world: World,
  t: Translator,
  fsyncMicros: number,
): readonly StageAction[] {
  switch (target.kind) {
    case 'member': {
      const member = world.members.find((one) => one.name === target.member)
      return member === undefined ? [] : memberActions(member, world, t, fsyncMicros)
    }
    case 'link':
      return linkActions(target.a, target.b, world, t)
    case 'message':
      return getMessageActions(target.id, t)
    case 'partition':
      return [{ id: 'heal', label: t('stage.heal'), inputs: [{ kind: 'heal' }] }]
    case 'client':
      return []
  }
}

/** Returns the actions for a Raft message that is in flight. */
export function getMessageActions(message: number, t: Translator): readonly StageAction[] {
  return [
    { id: 'drop', label: t('stage.drop'), inputs: [{ kind: 'drop', message }] },
    {
      id: 'duplicate',
      label: t('stage.duplicate'),
      inputs: [{ kind: 'duplicate', message }],
    },
    {
      id: 'delay',
      label: t('stage.delay'),
      inputs: [{ kind: 'delay', message, micros: DELAY_MICROS }],
    },
  ]
}

/** Returns the Crash action, or Restart for a member that is down. */
function crashOrRestartAction({ name, status }: MemberView, t: Translator): StageAction {
  return status === 'down'
    ? { id: 'restart', label: t('stage.restart'), inputs: [{ kind: 'restart', member: name }] }
    : { id: 'crash', label: t('stage.crash'), inputs: [{ kind: 'crash', member: name }] }
}

/** Returns the Pause action, or Resume for a member that is paused. */
function pauseOrResumeAction({ name, status }: MemberView, t: Translator): StageAction {
  return status === 'paused'
    ? { id: 'resume', label: t('stage.resume'), inputs: [{ kind: 'resume', member: name }] }
    : { id: 'pause', label: t('stage.pause'), inputs: [{ kind: 'pause', member: name }] }
}

function memberActions(
  member: MemberView,
  world: World,
  t: Translator,
  fsyncMicros: number,
): readonly StageAction[] {
  const { name, status } = member
  const view = world.cluster.memberships.find((one) => one.name === name)
  const log: StageAction = { id: 'log', label: t('stage.serverLog'), inputs: [], log: name }
  const remove: StageAction = { id: 'remove', label: t('stage.removeMember'), inputs: [], remove: name }
  if (view?.membership === 'removed') return [log]
  if (view?.unstarted === true) {
    return [
      { id: 'start', label: t('stage.startMember', { name }), inputs: [{ kind: 'start', member: name }] },
      remove,
    ]
  }
  const slow = member.disk.fsyncMicros >= SLOW_FSYNC_MICROS / 2 && member.disk.fsyncMicros > fsyncMicros
  const isIsolated = world.links.groups?.some((group) => group.length === 1 && group[0] === name) ?? false
  return [
    crashOrRestartAction(member, t),
    { id: 'inside', label: t('stage.lookInside'), inputs: [], inside: name },
    ...(status === 'down'
      ? [{ ...remove, id: 'replace', label: t('stage.replaceMember'), replace: true }]
      : [pauseOrResumeAction(member, t)]),
    isIsolated
      ? { id: 'isolate', label: t('stage.heal'), inputs: [{ kind: 'heal' }] as const }
      : { id: 'isolate', label: t('stage.isolate'), inputs: [createPartitionFault(world, [name])] },
    { id: 'state', label: t('stage.state'), inputs: [], state: name },
    ...writeAction(member, t),
    ...(status === 'running' && member.role !== 'leader'
      ? [
          {
            id: 'campaign',
            label: t('stage.campaign'),
            inputs: [{ kind: 'campaign', member: name }] as const,
          },
        ]
      : []),
    slow
      ? { id: 'disk', label: t('stage.normalDisk'), inputs: [createSlowDiskFault(name, fsyncMicros)] }
      : { id: 'disk', label: t('stage.slowDisk'), inputs: [createSlowDiskFault(name, SLOW_FSYNC_MICROS)] },
    remove,
    log,
  ]
}

function writeAction({ name, status }: MemberView, t: Translator): readonly StageAction[] {
  if (status !== 'running') return []
  return [{ id: 'write', label: t('stage.write'), inputs: [], write: { client: USER_CLIENT_NAME, to: name } }]
}

function linkActions(a: Name, b: Name, world: World, t: Translator): readonly StageAction[] {
  const { links } = world
  const cut = (from: Name, to: Name): boolean => links.cuts.some((one) => one.from === from && one.to === to)
  const one = (from: Name, to: Name): StageAction =>
    cut(from, to)
      ? {
          id: `${from}-${to}`,
          label: t('stage.restoreOneWay', { from, to }),
          inputs: [{ kind: 'restore-link', from, to }],
        }
      : { id: `${from}-${to}`, label: t('stage.cutThere', { from, to }), inputs: [{ kind: 'cut', from, to }] }
  const isPartitioned = !cut(a, b) && !isNetworkLinkUp(links, a, b)
  if (isPartitioned) return [{ id: 'heal', label: t('stage.heal'), inputs: [{ kind: 'heal' }] }]
  const anyCut = cut(a, b) || cut(b, a)
  const restoreInputs: readonly Input[] = [
    ...(cut(a, b) ? [{ kind: 'restore-link', from: a, to: b } as const] : []),
    ...(cut(b, a) ? [{ kind: 'restore-link', from: b, to: a } as const] : []),
  ]
  return [
    anyCut
      ? { id: 'both', label: t('stage.restoreLink'), inputs: restoreInputs }
      : { id: 'both', label: t('stage.cutBoth'), inputs: createLinkCutFaults(a, b) },
    one(a, b),
    one(b, a),
  ]
}
