/** What *Write a key* writes, and to which member. */
import type { World } from '../../model/frames/world.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import { readerPair } from '../../model/input/example-words.ts'
import type { Name } from '../../model/name.ts'
import { selectStorage } from './inside-member.ts'
import type { AppState } from './store/app-state.ts'

/**
 * Returns a put of a value that the run has never written. The keys take turns, but in an opened member the put goes to
 * the key that the user watches or has just deleted, if any.
 */
export function nextSampleWrite(state: AppState): { verb: 'put'; key: string; value: string } {
  const requests = (state.run.recording?.inputs ?? []).flatMap(({ input }) =>
    input.kind === 'client' ? input.request : [],
  )
  const used = new Set(requests.flatMap((request) => (request.verb === 'put' ? request.value : [])))
  const last = requests.at(-1)
  const watched = selectStorage(state)?.revisions?.watches.find(({ client }) => client === USER_CLIENT_NAME)
  const wanted = watched?.key ?? (state.view.inside !== null && last?.verb === 'del' ? last.key : undefined)
  for (let n = 0; ; n++) {
    const { key, value } = readerPair(n)
    if (!used.has(value)) return { verb: 'put', key: wanted ?? key, value }
  }
}

/** Returns `preferred` if it is a running voter, or else the leader, or else any running member. A learner accepts no writes. */
export function chooseContact(preferred: Name | null, world: World | undefined): Name | undefined {
  const running = world?.members.filter(({ status }) => status === 'running') ?? []
  const voters = running.filter(({ isVoter }) => isVoter).map(({ name }) => name)
  return voters.find((name) => name === preferred) ?? world?.cluster.leader ?? voters[0] ?? running[0]?.name
}
