import { assert } from './assert.ts'

/**
 * A seeded random number generator (sfc32). Its output must never change, because recordings depend on it. It uses four
 * 32-bit words and integer arithmetic only, so all JavaScript engines agree. Each subsystem forks its own generator by
 * name, so an extra draw in the network cannot affect the disk.
 */
export class Rng {
  private a: number
  private b: number
  private c: number
  private d: number

  private constructor(a: number, b: number, c: number, d: number) {
    this.a = a
    this.b = b
    this.c = c
    this.d = d
  }

  static fromSeed(seed: number): Rng {
    const rng = new Rng(seed | 0, (seed / 0x1_0000_0000) | 0, 0x9e3779b9 | 0, 1)
    for (let i = 0; i < 15; i++) rng.next()
    return rng
  }

  /** Derives an independent generator from the current state and `name`, without advancing this one. */
  fork(name: string): Rng {
    let hash = 0x811c9dc5
    for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193)
    const rng = new Rng(this.a ^ hash, this.b ^ Math.imul(hash, 0x85ebca6b), this.c, this.d ^ name.length)
    for (let i = 0; i < 15; i++) rng.next()
    return rng
  }

  /** Returns the next 32 random bits as an unsigned integer. */
  next(): number {
    const t = (((this.a + this.b) | 0) + this.d) | 0
    this.d = (this.d + 1) | 0
    this.a = this.b ^ (this.b >>> 9)
    this.b = (this.c + (this.c << 3)) | 0
    this.c = (this.c << 21) | (this.c >>> 11)
    this.c = (this.c + t) | 0
    return t >>> 0
  }

  /** Returns a uniform integer in [0, bound), where 1 ≤ bound ≤ 2^32. */
  below(bound: number): number {
    assert(
      bound >= 1 && bound <= 0x1_0000_0000 && Number.isInteger(bound),
      'rng bound is a whole number in 1..2^32',
    )
    const limit = 0x1_0000_0000 - (0x1_0000_0000 % bound)
    let draw = this.next()
    while (draw >= limit) draw = this.next()
    return draw % bound
  }

  /** Returns a uniform integer in [low, high], inclusive. */
  between(low: number, high: number): number {
    return low + this.below(high - low + 1)
  }

  /** Returns true with probability `numerator / denominator`. Does not advance the generator if `numerator` is 0. */
  chance(numerator: number, denominator: number): boolean {
    return numerator > 0 && this.below(denominator) < numerator
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T
  }

  clone(): Rng {
    return new Rng(this.a, this.b, this.c, this.d)
  }
}
