import type { MessageType } from '../../model/pb/raftpb.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'

export interface NextMessage {
  readonly type: MessageType
  readonly from: Name
  readonly to: Name
}

/** How long a connection lives that nothing comes through (rafthttp's read time-out): a silent cut goes unnoticed as long. */
export const UNREACHABLE_AFTER_MICROS = 5_000_000

/**
 * The network between members: who reaches whom, how fast, how reliably. Knows nothing of messages.
 * Directions are kept by `from>to`.
 */
export class SimLinks {
  groups: readonly (readonly Name[])[] | null = null
  cuts: readonly { readonly from: Name; readonly to: Name }[] = []
  dropNext: readonly NextMessage[] = []
  duplicateNext: readonly NextMessage[] = []
  lossPermille: number
  jitterMicros: SimMicros
  private readonly baseMicros: SimMicros
  private readonly slow = new Map<string, SimMicros>()
  /** Directions that are cut now, and since when. */
  private readonly cutSince = new Map<string, SimMicros>()
  /** The last cut of a direction that outlived its connections; absent when none ever did. */
  private readonly mended = new Map<string, { readonly cutAt: SimMicros; readonly at: SimMicros }>()
  /** When the last message of a direction arrives: the next may not overtake it. By sender and receiver, since every message asks. */
  private readonly lastArrival = new Map<Name, Map<Name, SimMicros>>()

  constructor(baseMicros: SimMicros, jitterMicros: SimMicros, lossPermille: number) {
    this.baseMicros = baseMicros
    this.jitterMicros = jitterMicros
    this.lossPermille = lossPermille
  }

  /** One way, without jitter. */
  latencyMicros(from: Name, to: Name): SimMicros {
    return this.slow.size === 0 ? this.baseMicros : (this.slow.get(`${from}>${to}`) ?? this.baseMicros)
  }

  setLatency(from: Name, to: Name, micros: SimMicros): void {
    this.slow.set(`${from}>${to}`, micros)
  }

  /** By the partition or by a cut of its own. */
  isCut(from: Name, to: Name): boolean {
    return this.cutSince.size > 0 && this.cutSince.has(`${from}>${to}`)
  }

  /** null while the direction is whole. */
  cutAt(from: Name, to: Name): SimMicros | null {
    return this.cutSince.size === 0 ? null : (this.cutSince.get(`${from}>${to}`) ?? null)
  }

  /** Since when a connection lives in this direction; 0 when none ever broke, null when it has timed out. */
  connectedSince(from: Name, to: Name, now: SimMicros): SimMicros | null {
    const cutAt = this.cutAt(from, to)
    if (cutAt !== null && now - cutAt >= UNREACHABLE_AFTER_MICROS) return null
    return this.mended.get(`${from}>${to}`)?.at ?? 0
  }

  /** The same where silence breaks no connection, between two processes that both run since `started`. */
  patientSince(from: Name, to: Name, started: SimMicros): SimMicros | null {
    const cutAt = this.cutAt(from, to)
    if (cutAt !== null && started >= cutAt) return null
    const mended = this.mended.get(`${from}>${to}`)
    return mended !== undefined && mended.cutAt <= started ? Math.max(started, mended.at) : started
  }

  /** Settles which directions are cut, by `groups` and `cuts`; returns those that just became so. */
  settleCuts(names: readonly Name[], now: SimMicros): { readonly from: Name; readonly to: Name }[] {
    const fresh: { from: Name; to: Name }[] = []
    const groupOf = new Map(
      (this.groups ?? []).flatMap((group, place) => group.map((name) => [name, place] as const)),
    )
    for (const from of names) {
      for (const to of names) {
        if (from === to) continue
        const [here, there] = [groupOf.get(from), groupOf.get(to)]
        // Who is in no group reaches everybody.
        const apart =
          (here !== undefined && there !== undefined && here !== there) ||
          this.cuts.some((cut) => cut.from === from && cut.to === to)
        const key = `${from}>${to}`
        if (!apart) {
          const cutAt = this.cutSince.get(key)
          if (cutAt !== undefined && now - cutAt >= UNREACHABLE_AFTER_MICROS)
            this.mended.set(key, { cutAt, at: now })
          this.cutSince.delete(key)
        } else if (!this.cutSince.has(key)) {
          this.cutSince.set(key, now)
          fresh.push({ from, to })
        }
      }
    }
    return fresh
  }

  /** When a message that leaves now arrives: a direction is a stream, nothing overtakes. */
  arrival(from: Name, to: Name, now: SimMicros, jitter: SimMicros): SimMicros {
    let last = this.lastArrival.get(from)
    if (last === undefined) this.lastArrival.set(from, (last = new Map<Name, SimMicros>()))
    const at = Math.max(now + this.latencyMicros(from, to) + jitter, last.get(to) ?? 0)
    last.set(to, at)
    return at
  }

  /** Takes the first wish that this message fulfils off a list; true when there was one. */
  takeNext(list: 'dropNext' | 'duplicateNext', type: string, from: Name, to: Name): boolean {
    const wishes = this[list]
    if (wishes.length === 0) return false
    const place = wishes.findIndex((wish) => wish.type === type && wish.from === from && wish.to === to)
    if (place < 0) return false
    this[list] = wishes.filter((_, i) => i !== place)
    return true
  }

  clone(): SimLinks {
    const copy = new SimLinks(this.baseMicros, this.jitterMicros, this.lossPermille)
    copy.groups = this.groups
    copy.cuts = this.cuts
    copy.dropNext = this.dropNext
    copy.duplicateNext = this.duplicateNext
    for (const [key, value] of this.slow) copy.slow.set(key, value)
    for (const [key, value] of this.cutSince) copy.cutSince.set(key, value)
    for (const [key, value] of this.mended) copy.mended.set(key, value)
    for (const [from, last] of this.lastArrival) copy.lastArrival.set(from, new Map(last))
    return copy
  }
}
