interface Entry {
  readonly url: string
  readonly state: unknown
}

/**
 * The `history` and `location` of a tab, which outlive a reload. Happy DOM's differ from a browser's where the router depends on
 * them: `pushState` fires `hashchange`, and a new hash inherits the previous entry's state.
 */
export class TabHistory {
  private readonly onHashChange: () => void
  readonly location: URL
  readonly written: string[] = []
  private entries: Entry[]
  private index = 0

  constructor(url: string, onHashChange: () => void) {
    this.onHashChange = onHashChange
    this.location = new URL(url)
    this.entries = [{ url, state: null }]
  }

  get state(): unknown {
    return this.entries[this.index]?.state
  }

  pushState(state: unknown, title: string, url: string): void {
    this.entries = this.entries.slice(0, ++this.index)
    this.replaceState(state, title, url)
  }

  replaceState(state: unknown, _title: string, url: string): void {
    this.location.href = new URL(url, this.location).href
    this.written.push(this.location.href)
    this.entries[this.index] = { url: this.location.href, state: structuredClone(state) }
  }

  /** Goes to a hash, which starts with `#`, as a link or the address bar does. */
  navigate(hash: string): void {
    if (new URL(hash, this.location).href === this.location.href) return
    this.pushState(null, '', hash)
    this.onHashChange()
  }

  /** Does nothing beyond either end of the history. */
  go(delta: number): void {
    const entry = this.entries[this.index + delta]
    if (entry === undefined) return
    this.index += delta
    if (entry.url === this.location.href) return
    this.location.href = entry.url
    this.onHashChange()
  }
}
