/**
 * Random access to bytes that need not be in memory, such as a file read in slices. Reads are synchronous (a worker's
 * `FileReaderSync`, Node's `readSync`, or memory). Invariant: `read` returns `to - from` bytes, or fewer only past
 * `size`. Callers must not modify the returned bytes.
 */
export interface ByteSource {
  readonly size: number
  /** An offset from which all bytes are zero, if one is known without reading them. */
  readonly zerosFrom?: number
  read(from: number, to: number): Uint8Array
}

export function byteSourceFromArray(bytes: Uint8Array): ByteSource {
  return { size: bytes.length, read: (from, to) => bytes.subarray(from, to) }
}
