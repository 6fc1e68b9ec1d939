import { defined } from '../../base/assert.ts'
import { isWrite, type Operation } from './operation.ts'
import { ToCome } from './to-come.ts'

const HEAD = 0

/**
 * Calls and answers in order of time, as a list from which operations are taken and put back. Event 2p+1 is the call of the
 * operation at place p, 2p+2 its answer.
 */
export class CallOrder {
  /** Places of the operations taken so far, in their order. */
  readonly done: number[] = []
  /** Of the others. */
  readonly toCome: ToCome
  private readonly operations: readonly Operation[]
  private readonly next: Int32Array
  private readonly previous: Int32Array
  /** Of operations without an answer: the same for those that do the same. */
  private readonly kinds: readonly string[]
  /** One bit for each operation without an answer: 1 when it was taken. */
  used = 0n
  private readonly bits: readonly bigint[]
  private answersLeft: number

  constructor(operations: readonly Operation[]) {
    this.operations = operations.filter((one) => one.end !== null || isWrite(one))
    this.kinds = this.operations.map(({ end, found, missed, wrote, added, version }) =>
      end === null ? JSON.stringify({ found, missed, wrote, added, version }) : '',
    )
    let bit = 1n
    this.bits = this.operations.map(({ end }) => {
      if (end !== null) return 0n
      bit <<= 1n
      return bit
    })
    this.toCome = new ToCome(this.operations)
    this.answersLeft = this.operations.filter(({ end }) => end !== null).length
    const events: { readonly event: number; readonly at: number }[] = []
    for (const [place, { call, end }] of this.operations.entries()) {
      events.push({ event: 2 * place + 1, at: call })
      if (end !== null) events.push({ event: 2 * place + 2, at: end })
    }
    const isAnswer = (event: number): number => (event % 2 === 0 ? 1 : 0)
    events.sort((a, b) => a.at - b.at || isAnswer(a.event) - isAnswer(b.event) || a.event - b.event)
    const size = 2 * this.operations.length + 1
    this.next = new Int32Array(size)
    this.previous = new Int32Array(size)
    let last = HEAD
    for (const { event } of events) {
      this.next[last] = event
      this.previous[event] = last
      last = event
    }
  }

  /** Everything that was answered has its place. */
  get isEmpty(): boolean {
    return this.answersLeft === 0
  }

  at(place: number): Operation {
    return this.operations[place] as Operation
  }

  kindOf(place: number): string {
    return this.kinds[place] as string
  }

  order(): readonly Operation[] {
    return this.done.map((place) => this.at(place))
  }

  /** Places of what had begun when the next answer came. */
  open(): readonly number[] {
    const places: number[] = []
    for (let event = this.after(HEAD); event % 2 === 1; event = this.after(event))
      places.push((event - 1) / 2)
    return places
  }

  /** The same for the same answered operations taken: whatever had ended before is taken, and nothing that came later. */
  openKey(): string {
    let key = ''
    for (let event = this.after(HEAD); event % 2 === 1; event = this.after(event))
      if (this.at((event - 1) / 2).end !== null) key += `${event},`
    return key
  }

  /** Takes each answered operation for which `fits`, as long as it changes nothing for the others. */
  takeAll(fits: (operation: Operation) => boolean): void {
    for (let event = this.after(HEAD); event % 2 === 1; event = this.after(event)) {
      const place = (event - 1) / 2
      const operation = this.at(place)
      if (operation.end !== null && fits(operation)) this.take(place)
    }
  }

  /** The next that has an answer can still find what it found, when `value` is there and the operation at `place` is over. */
  leadsOn(value: string | null, place: number): boolean {
    const writes: Operation[] = []
    for (let event = this.after(HEAD); event !== HEAD; event = this.after(event)) {
      const other = (event - 1) >> 1
      if (other === place) continue
      const { found, wrote } = this.at(other)
      if (event % 2 === 1) {
        if (wrote !== undefined) writes.push(this.at(other))
      } else if (found !== undefined)
        return (
          this.toCome.mayBecome(value, found) ||
          writes.some(({ wrote: from = null }) => this.toCome.mayBecome(from, found))
        )
    }
    return true
  }

  take(place: number): void {
    this.done.push(place)
    this.toCome.count(this.at(place), -1)
    this.used ^= this.bits[place] as bigint
    if (this.at(place).end !== null) {
      this.unlink(2 * place + 2)
      this.answersLeft--
    }
    this.unlink(2 * place + 1)
  }

  /** Puts back all but the first `count`. */
  undoTo(count: number): void {
    while (this.done.length > count) {
      const place = defined(this.done.pop(), 'there is an operation to put back')
      this.used ^= this.bits[place] as bigint
      this.link(2 * place + 1)
      this.toCome.count(this.at(place), 1)
      if (this.at(place).end === null) continue
      this.link(2 * place + 2)
      this.answersLeft++
    }
  }

  private after(event: number): number {
    return this.next[event] as number
  }

  private unlink(event: number): void {
    const [before, behind] = [this.previous[event] as number, this.next[event] as number]
    this.next[before] = behind
    this.previous[behind] = before
  }

  private link(event: number): void {
    this.next[this.previous[event] as number] = event
    this.previous[this.next[event] as number] = event
  }
}
