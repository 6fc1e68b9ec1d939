import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import type { LensQuestion, AnswerOf } from '../../../model/protocol/view/lens.ts'
import type { Pos } from '../../../model/position.ts'
import { refusalText } from '../../../model/recording/refusal-text.ts'
import { useWorkerQuery } from '../kit/use-worker-query.ts'

/** While the run plays, a lens asks so seldom: the worker has the playhead to serve too. */
const EVERY_MS = 120

export interface Answered<Q extends LensQuestion> {
  /** The moment the view is of. */
  readonly at: Pos
  readonly view: AnswerOf<Q>
  /** The run that it is of: `run.epoch`. */
  readonly epoch: number
}

/**
 * A lens's view of the moment shown, asked again whenever the moment changed: the last answer until a newer one comes, exact
 * once the playhead stands. Null before the first answer, a sentence when it is refused. Questions are compared by content.
 */
export function useLensAnswer<Q extends LensQuestion>(question: Q): Answered<Q> | string | null {
  const t = useT()
  const session = useSession()
  const { store } = session
  const { data } = useWorkerQuery(
    question,
    async (query) => {
      const { moment, run } = store.getState()
      if (moment === null) return null
      const answer = await session.askLens(query)
      // An input in the meantime has forked the run, and the response belongs to the old branch.
      if (store.getState().run.epoch !== run.epoch) return null
      return answer.ok ? { ...answer.value, epoch: run.epoch } : answer.error
    },
    { refresh: { key: () => store.getState().moment, throttleMs: EVERY_MS } },
  )
  if (data === null || !('why' in data)) return data
  return t('shell.refusal', { text: refusalText(data), refusal: data })
}

/** Returns a panel's view of one fixed position, wherever the playhead is. Null until it arrives. */
export function useLensAnswerAt<Q extends LensQuestion>(question: Q, { at, seq }: Pos): AnswerOf<Q> | null {
  const session = useSession()
  return useWorkerQuery({ question, pos: { at, seq } }, async (query) => {
    const answer = await session.askLens(query.question, query.pos)
    return answer.ok ? answer.value.view : null
  }).data
}
