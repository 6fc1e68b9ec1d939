import { defined } from '../../base/assert.ts'
import { after, isWrite, NO_KEY, type KeyState, type Operation } from './operation.ts'
import { CallOrder } from './time-line.ts'

/** How much may still be tried: one for each operation that is held against a state. Never a clock: everywhere the same. */
export interface Budget {
  left: number
}

export type SearchResult =
  /** One after the other these give all the answers. */
  | { readonly verdict: 'linearizable'; readonly order: readonly Operation[] }
  | { readonly verdict: 'illegal' }
  | { readonly verdict: 'unknown' }

/** A moment of the search at which something is written next. `done`: how many operations came before. */
interface Fork {
  readonly choices: readonly Choice[]
  readonly done: number
  tried: number
}

interface Choice {
  readonly place: number
  readonly next: KeyState
  /** The state without it, where nobody knows whether it was done at all. */
  readonly without: KeyState | null
}

/**
 * An order of the operations of one key in which each gets the answer that it got, and nobody comes before something that had
 * ended when it began: the search of Wing and Gong, with Lowe's memory of what was tried (Testing for linearizability, 2017).
 */
export function search(
  operations: readonly Operation[],
  countsVersions: boolean,
  budget: Budget,
): SearchResult {
  const line = new CallOrder(operations)
  const step = (state: KeyState, operation: Operation): KeyState | null => {
    budget.left--
    return after(state, operation, countsVersions)
  }
  const tried = new Map<string, bigint[]>()
  const forks: Fork[] = []
  let state = NO_KEY
  let without: KeyState | null = null
  for (;;) {
    if (budget.left <= 0) return { verdict: 'unknown' }
    const count = line.done.length
    line.takeAll((operation) => !isWrite(operation) && step(state, operation) === state)
    if (line.done.length > count) without = null
    if (line.isEmpty) return { verdict: 'linearizable', order: line.order() }
    const key = `${line.openKey()} ${state.version}${state.value === null ? '' : `=${state.value}`}`
    const { used } = line
    const before = tried.get(key) ?? []
    // Who has used fewer of the operations without an answer can do all that the others can.
    if (!before.some((fewer) => (fewer & used) === fewer)) {
      tried.set(key, [...before, used])
      forks.push({
        choices: choicesAt(line, state, without, countsVersions, step),
        done: line.done.length,
        tried: 0,
      })
    }
    let fork = forks.at(-1)
    while (fork !== undefined && fork.tried === fork.choices.length) {
      forks.pop()
      fork = forks.at(-1)
    }
    if (fork === undefined) return { verdict: 'illegal' }
    line.undoTo(fork.done)
    const choice = defined(fork.choices[fork.tried++], 'a fork has a choice left')
    line.take(choice.place)
    ;({ next: state, without } = choice)
  }
}

/**
 * What may be written next; first what was answered. An operation without an answer is left out when it makes no difference: when
 * another of its kind waits longer, or when the next one (`without`: the state as if the last had not been) hides it.
 */
function choicesAt(
  line: CallOrder,
  state: KeyState,
  without: KeyState | null,
  countsVersions: boolean,
  step: (state: KeyState, operation: Operation) => KeyState | null,
): readonly Choice[] {
  const answered: Choice[] = []
  const unanswered: Choice[] = []
  const kinds = new Set<string>()
  const { toCome } = line
  for (const place of line.open()) {
    const operation = line.at(place)
    if (operation.end === null) {
      const isIdle = !countsVersions && toCome.isIdle(operation)
      if (isIdle && !toCome.isAvoided(state.value)) continue
      const kind = isIdle && operation.found === undefined ? 'idle' : line.kindOf(place)
      if (kinds.has(kind)) continue
      kinds.add(kind)
    }
    const next = step(state, operation)
    if (next === null || (next === state && operation.end === null)) continue
    if (next.value !== state.value && toCome.isLost(state.value, operation)) continue
    if (next.value !== state.value && !line.leadsOn(next.value, place)) continue
    const hidden = without === null ? null : step(without, operation)
    if (hidden !== null && hidden.value === next.value && hidden.version === next.version) continue
    if (operation.end === null) unanswered.push({ place, next, without: state })
    else answered.push({ place, next, without: null })
  }
  return [...answered, ...unanswered]
}
