/** The caption of a world's state, which shows while no milestone has more to say. */
import type { Lang } from '../../../base/lang.ts'
import { asCaptionData, type RichTextPart } from '../../../i18n/text-part.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { findClusterCondition } from '../../../model/frames/cluster-condition.ts'
import { findDiskCondition } from '../../../model/frames/disk-faults.ts'
import { findRequestObstacle } from '../../../model/frames/request-obstacle.ts'
import { reachesMajority } from '../../../model/frames/reachability.ts'
import { matchIndexOf, memberVoterSets } from '../../../model/frames/voter-sets.ts'
import {
  type ClientRequestView,
  type MemberView,
  termAtIndex,
  type World,
  findLossTime,
  needsOnlyReply,
} from '../../../model/frames/world.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { awaitsRelease, isStreamingRequest } from '../../../model/input/client-request.ts'
import type { UiViewState } from '../../session/store/app-state.ts'
import { splitCaption } from './split-caption.ts'

export type CaptionSubject =
  | 'milestone'
  // The request of the reader's newest action, if it is queued or cannot finish.
  | 'request'
  // Why an earlier request or every write is stuck.
  | 'outage'
  // A fault that the majority survives.
  | 'fault'
  // A description of the current view.
  | 'hint'

export interface CaptionView extends Pick<UiViewState, 'stage'> {
  /** Set to leave out the quorum, how many more crashes the cluster survives and why a request waits, which may be the answer to an exercise. */
  readonly hidesHints?: boolean
}

function nameRequest(
  { what: { verb }, status, to }: ClientRequestView,
  world: World,
): 'read' | 'write' | 'request' {
  const isConnected = (member: MemberView): boolean => reachesMajority(member, world)
  const entry = status?.kind === 'appended' ? status.entry : undefined
  const hasEscaped =
    entry !== undefined &&
    world.members.some((one) => one.name === to && !isConnected(one)) &&
    world.members.some(
      (one) => one.status === 'running' && termAtIndex(one, entry.index) === entry.term && isConnected(one),
    )
  // Only the reply is in doubt if the write is committed, or has reached the majority before its member was cut off.
  const mustCommit = (verb === 'put' || verb === 'del') && !needsOnlyReply({ status }) && !hasEscaped
  return verb === 'get' ? 'read' : mustCommit ? 'write' : 'request'
}

/** Returns whether a majority has a leader's last entry, which it may not commit because it is from an earlier term (§5.4.2). */
function awaitsOwnEntry(leader: MemberView, world: World): boolean {
  const { term, last, commit } = leader
  const hasLast = (voter: string): boolean => matchIndexOf(leader, voter) >= last.index
  return (
    last.term < term &&
    commit < last.index &&
    memberVoterSets(leader, world).every(({ names, quorum }) => names.filter(hasLast).length >= quorum)
  )
}

/**
 * Returns the most important thing to say about a world, regardless of how it came about.
 * @param ownRequests The numbers of the requests that the newest action sends. By default, the latest request is its own.
 */
export function describeState(
  world: World,
  { stage, hidesHints = false }: CaptionView,
  lang: Lang,
  ownRequests?: readonly number[],
): { readonly subject: CaptionSubject; readonly parts: readonly RichTextPart[] } {
  const { states } = getLanguagePack(lang)
  const requests = world.clients.find(({ name }) => name === USER_CLIENT_NAME)?.requests ?? []
  const sent = requests
    .filter(({ what }) => !isStreamingRequest(what))
    .toSorted((a, b) => a.request - b.request)
  const isOwn = ({ request }: ClientRequestView): boolean => ownRequests?.includes(request) === true
  // Of the action's own requests, the first has waited longest, so its reason changes least.
  const ranked = [...sent.filter(isOwn), ...sent.filter((one) => !isOwn(one)).toReversed()]
  for (const [age, request] of ranked.entries()) {
    const obstacle = findRequestObstacle(request, world)
    const isEarlier = age > 0 && !isOwn(request)
    // A loss has a caption of its own, and leaves nothing to wait for.
    if (obstacle === null || hidesHints || findLossTime(request) !== null) continue
    const action = nameRequest(request, world)
    const parts = states.request(asCaptionData({ ...obstacle, action, isEarlier } as const))
    return { subject: isEarlier || ownRequests?.length === 0 ? 'outage' : 'request', parts }
  }

  const condition = findClusterCondition(world)
  const own = sent.find((one) => isOwn(one) && one.state === 'waiting' && findLossTime(one) === null)
  // The cluster's standing faults are no answer to the reader's request.
  if (own !== undefined && condition.severity !== 'outage')
    return { subject: 'hint', parts: states.underWay(asCaptionData(nameRequest(own, world))) }
  const opened = world.members.find(({ name }) => name === stage.member)
  // A lone member's crash needs no word about the quorum.
  const isOutage = condition.severity === 'outage' && world.members.length > 1
  if (opened?.status === 'down' && !opened.unstarted && !isOutage && findDiskCondition(opened) === null)
    return { subject: 'fault', parts: states.openedDown(asCaptionData(opened.name)) }
  const leader = world.members.find(({ name }) => name === world.cluster.leader)
  // This says more than that a member is missing, but a disk fault has a next step to offer.
  const mayYield = condition.severity !== 'outage' && condition.state !== 'disk'
  if (leader !== undefined && mayYield && !hidesHints && awaitsOwnEntry(leader, world)) {
    const { name, term, last } = leader
    return { subject: 'fault', parts: states.olderTerm(asCaptionData({ leader: name, term, last })) }
  }
  if (condition.severity !== 'none') {
    const parts = states.condition(asCaptionData(condition))
    // Where a quorum is lacking, the second line gives its size.
    const isBrief = hidesHints && 'quorum' in condition
    return { subject: condition.severity, parts: isBrief ? splitCaption(parts).headline : parts }
  }
  const queued = requests.findLast(({ state, what }) => state === 'waiting' && awaitsRelease(what))?.what
  if (queued?.verb === 'watch') return { subject: 'hint', parts: states.awaitsRelease(asCaptionData(queued)) }
  const hint = states.hints[stage.kind]
  return {
    subject: 'hint',
    parts: hint(asCaptionData({ ...condition, member: stage.member ?? condition.leader })),
  }
}
