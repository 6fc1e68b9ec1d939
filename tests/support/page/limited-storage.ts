import { Storage } from 'happy-dom'

/** Returns a storage with a quota in characters, which a test can lower to what it holds now, and lift again. */
export function createLimitedStorage() {
  const items = new Storage()
  let quota = Infinity
  const measure = (except?: string): number =>
    Object.keys(items).reduce(
      (sum, key) => sum + (key === except ? 0 : `${key}${items.getItem(key)}`.length),
      0,
    )
  const setItem = (key: string, value: string): void => {
    if (measure(key) + key.length + value.length > quota) throw new DOMException('', 'QuotaExceededError')
    items.setItem(key, value)
  }
  return {
    storage: new Proxy(items, {
      get: (_, name): unknown => (name === 'setItem' ? setItem : Reflect.get(items, name)),
    }),
    fill: (): void => void (quota = measure()),
    free: (): void => void (quota = Infinity),
  }
}
