/** Bounded cache for the results of a pure function, by string key. Evicts the oldest entry when full. */
export class MemoCache<T> {
  private readonly limit: number
  private readonly results = new Map<string, T>()

  constructor(limit: number) {
    this.limit = limit
  }

  getOrCompute(key: string, compute: () => T): T {
    const known = this.results.get(key)
    if (known !== undefined) return known
    const result = compute()
    if (this.results.size >= this.limit) {
      const [oldest] = this.results.keys()
      if (oldest !== undefined) this.results.delete(oldest)
    }
    this.results.set(key, result)
    return result
  }
}
