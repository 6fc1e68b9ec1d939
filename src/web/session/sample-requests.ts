/** Chooses the requests of *Write a key* and *Read*, and the member that gets them. */
import { isRemovedMember, type World } from '../../model/frames/world.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import { READER_KEYS, readerPair } from '../../model/input/example-words.ts'
import type { Name } from '../../model/name.ts'
import { isNetworkFaulty } from './fault-inputs.ts'
import { selectStorage } from './inside-member.ts'
import type { AppState, ClientFormFields } from './store/app-state.ts'

/**
 * Returns a put of a value that the run has never written. The keys take turns, but in an opened member the put goes to
 * the key that the user watches or has just deleted, if any. On a faulty network it overwrites the last written key, so that
 * a member that is cut off is left with an old value.
 */
export function nextSampleWrite(state: AppState): { verb: 'put'; key: string; value: string } {
  const requests = (state.run.recording?.inputs ?? []).flatMap(({ input }) =>
    input.kind === 'client' ? input.request : [],
  )
  const used = new Set(requests.flatMap((request) => (request.verb === 'put' ? request.value : [])))
  const last = requests.at(-1)
  const watched = selectStorage(state)?.revisions?.watches.find(({ client }) => client === USER_CLIENT_NAME)
  const wanted =
    watched?.key ?? (state.view.stage.member !== null && last?.verb === 'del' ? last.key : undefined)
  const isFaulty = state.moment !== null && isNetworkFaulty(state.moment.world)
  const chosen = wanted ?? (isFaulty ? selectReadKey(state) : undefined)
  const hasOwnWords = READER_KEYS.some((key) => key === chosen)
  for (let n = 0; ; n++) {
    const { key, value } = readerPair(n)
    if (!used.has(value) && (!hasOwnWords || key === chosen))
      return { verb: 'put', key: chosen ?? key, value }
  }
}

/** Returns the key of the last recorded put up to the displayed moment, by `client` or by anyone. */
export function selectWrittenKey({ run, moment }: AppState, client?: Name): string | undefined {
  const keys = run.recording?.inputs.flatMap(({ pos, input }) =>
    input.kind === 'client' &&
    (client === undefined || input.client === client) &&
    input.request.verb === 'put' &&
    pos.at <= (moment?.pos.at ?? 0)
      ? input.request.key
      : [],
  )
  return keys?.at(-1)
}

/** Returns the key that *Read* gets: the last one written, or else the first that will be. */
export function selectReadKey(state: AppState): string {
  // The recording lacks the puts of background traffic.
  const recent = state.moment?.world.clients.flatMap(({ requests }) =>
    requests.flatMap(({ what }) => (what.verb === 'put' ? what.key : [])),
  )
  return selectWrittenKey(state) ?? recent?.at(-1) ?? readerPair(0).key
}

/** Returns `preferred` if it is a running voter, or else the leader, or else any running member. A learner accepts no writes. */
export function chooseContact(preferred: Name | null, world: World | undefined): Name | undefined {
  const running = world?.members.filter(({ status }) => status === 'running') ?? []
  const voters = running.filter(({ isVoter }) => isVoter).map(({ name }) => name)
  return voters.find((name) => name === preferred) ?? world?.cluster.leader ?? voters[0] ?? running[0]?.name
}

/** Lists the members to which the request form can send. */
export function listFormTargets(world: World | undefined): readonly Name[] {
  return (world?.members ?? []).filter((member) => !isRemovedMember(member)).map(({ name }) => name)
}

/** Returns the member that the form has chosen, or null for the leader. A choice lasts only as long as its member. */
export function getFormTarget({ to }: ClientFormFields, world: World | undefined): Name | null {
  return listFormTargets(world).find((name) => name === to) ?? null
}
