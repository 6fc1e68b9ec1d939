const PAGE_BYTES = 4096
const BUFFER_BYTES = 128 * 1024

/**
 * Models the buffering of etcd's `ioutil.PageWriter`: bytes wait in a 128 KiB buffer until a flush, or leave in whole
 * pages when it overflows. It only counts bytes; the data is already on the simulated disk.
 */
export class WalPageBuffer {
  private buffered = 0

  constructor(private offset: number) {}

  /** The file offset up to which bytes have been passed to the operating system. */
  get flushed(): number {
    return this.offset
  }

  write(bytes: number): void {
    if (this.buffered + bytes <= BUFFER_BYTES) {
      this.buffered += bytes
      return
    }
    const slack = (PAGE_BYTES - ((this.offset + this.buffered) % PAGE_BYTES)) % PAGE_BYTES
    if (slack > bytes) {
      this.buffered += bytes
      return
    }
    this.buffered += slack
    this.flush()
    const rest = bytes - slack
    const wholePages = rest > PAGE_BYTES ? rest - (rest % PAGE_BYTES) : 0
    this.offset += wholePages
    this.buffered = rest - wholePages
  }

  flush(): void {
    this.offset += this.buffered
    this.buffered = 0
  }

  clone(): WalPageBuffer {
    const copy = new WalPageBuffer(this.offset)
    copy.buffered = this.buffered
    return copy
  }
}
