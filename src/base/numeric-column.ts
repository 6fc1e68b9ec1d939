type NumericArray = Float64Array | Uint32Array | Uint8Array

/** A growable list of numbers backed by a typed array, compact enough for millions of values. */
export class NumericColumn {
  /** The number of values. Lowering it truncates the column. */
  length = 0
  private data: NumericArray

  /** Creates a column with the given element type. Use `f64` to hold any safe integer. */
  constructor(kind: 'f64' | 'u32' | 'u8') {
    this.data =
      kind === 'f64' ? new Float64Array(64) : kind === 'u32' ? new Uint32Array(64) : new Uint8Array(64)
  }

  push(value: number): void {
    if (this.length === this.data.length) this.grow()
    this.data[this.length++] = value
  }

  /** Returns the value at index `i`, or 0 past the end. */
  at(i: number): number {
    return i < this.length ? (this.data[i] ?? 0) : 0
  }

  set(i: number, value: number): void {
    if (i < this.length) this.data[i] = value
  }

  private grow(): void {
    const wider = new (this.data.constructor as new (length: number) => NumericArray)(this.data.length * 2)
    wider.set(this.data)
    this.data = wider
  }
}
