import { idToBigint, id64, type Id64 } from '../../base/id64.ts'

/**
 * Generates request IDs like etcd's `pkg/idutil`: the low 16 bits of the member ID, 40 bits of the start time in Unix
 * milliseconds, and an 8-bit counter that overflows into the timestamp.
 */
export class RequestIdGenerator {
  private constructor(
    private readonly prefix: bigint,
    private suffix: bigint,
  ) {}

  static startingAt(member: Id64, wallMillis: number): RequestIdGenerator {
    return new RequestIdGenerator(
      (idToBigint(member) & 0xffffn) << 48n,
      (BigInt(wallMillis) & 0xff_ffff_ffffn) << 8n,
    )
  }

  next(): Id64 {
    this.suffix += 1n
    return id64(this.prefix | (this.suffix & 0xffff_ffff_ffffn))
  }

  clone(): RequestIdGenerator {
    return new RequestIdGenerator(this.prefix, this.suffix)
  }

  /** The most recently generated ID. */
  get state(): Id64 {
    return id64(this.prefix | this.suffix)
  }
}
