import type { Translator } from '../../../i18n/translator.ts'
import { isLeftBehind } from '../../../model/frames/reachability.ts'
import { isRemovedMember, type MemberView, type World } from '../../../model/frames/world.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { Input } from '../../../model/input/input.ts'
import type { Name } from '../../../model/name.ts'
import type { Session } from '../../session/session.ts'
import {
  createPartitionFault,
  createSlowDiskFault,
  SLOW_FSYNC_MICROS,
  canPartition,
} from '../../session/fault-inputs.ts'
import { createSideChange } from '../../../model/input/side-change.ts'

/** A button of a member's card that changes the run. */
export interface MemberAction {
  readonly label: string
  /** Set for the action that the member's state calls for. */
  readonly isPrimary?: boolean
  readonly run: (session: Session) => Promise<void>
}

function send(label: string, input: Input): MemberAction {
  return { label, run: (session) => session.act(input) }
}

/**
 * Returns the faults other than a crash that a member can be given, or their repairs. `fsyncMicros` is the duration of an
 * fsync on a normal disk.
 */
export function listMemberFaults(
  member: MemberView,
  world: World,
  t: Translator,
  fsyncMicros: number,
): readonly MemberAction[] {
  const { name, status, disk } = member
  if (isRemovedMember(member) || member.unstarted) return []
  const pause = status === 'paused' ? 'resume' : 'pause'
  const isSlow = disk.fsyncMicros >= SLOW_FSYNC_MICROS / 2 && disk.fsyncMicros > fsyncMicros
  return [
    ...(status === 'down' ? [] : [send(t(`stage.${pause}`), { kind: pause, member: name })]),
    isSlow
      ? send(t('stage.normalDisk'), createSlowDiskFault(name, fsyncMicros))
      : send(t('stage.slowDisk'), createSlowDiskFault(name)),
    ...(canPartition(world) ? [getPartitionAction(name, world, t)] : []),
  ]
}

/** Isolates a member or, in a partition, moves it to the other side. */
function getPartitionAction(name: Name, world: World, t: Translator): MemberAction {
  const groups = world.links.groups ?? []
  const own = groups.findIndex((group) => group.includes(name))
  if (groups.length < 2) return send(t('stage.isolate'), createPartitionFault(world, [name]))
  return send(t('stage.switchSides'), createSideChange(groups, name, groups[(own + 1) % groups.length] ?? []))
}

/**
 * Returns what can be done about a member's role and membership. `hidesHints` leaves out what would solve an exercise, and
 * `isLive` what has to be rehearsed.
 */
export function listRoleActions(
  member: MemberView,
  world: World,
  t: Translator,
  { hidesHints, isLive }: { readonly hidesHints: boolean; readonly isLive: boolean },
): readonly MemberAction[] {
  const { name, id, status, role, isVoter, isLearner } = member
  if (isRemovedMember(member)) return []
  const { leader, contactMember } = world.cluster
  const canLead = isVoter && status === 'running' && role !== 'leader'
  const askForVotes: MemberAction = {
    label: t('stage.askForVotes'),
    isPrimary: true,
    run: (session) => session.askForVotes(name),
  }
  const promotion: Input = {
    kind: 'client',
    client: USER_CLIENT_NAME,
    request: { verb: 'member-promote', id },
    to: [contactMember ?? name],
  }
  const remove = (replace: boolean): MemberAction => ({
    label: t(replace ? 'stage.replaceMember' : 'stage.removeMember'),
    run: (session) => session.removeMember(name, { replace }),
  })
  return [
    !hidesHints && !isLive && isLeftBehind(member, world) && askForVotes,
    isLearner && !member.unstarted && { ...send(t('stage.promote'), promotion), isPrimary: !hidesHints },
    canLead && send(t('stage.campaign'), { kind: 'campaign', member: name }),
    canLead && leader !== null && send(t('stage.transfer'), { kind: 'transfer', member: name }),
    remove(false),
    !hidesHints && status === 'down' && !member.unstarted && remove(true),
  ].filter((action) => action !== false)
}
