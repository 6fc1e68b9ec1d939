/**
 * Where a value is stored: `browser` is localStorage and `tab` is sessionStorage. Where storage is unavailable, nothing
 * is stored.
 */
export type StorageScope = 'browser' | 'tab'

const PREFIX = 'etcdscope.'

function storageOf(scope: StorageScope): Storage {
  return scope === 'browser' ? localStorage : sessionStorage
}

/** Returns false in embeds and frames, whose origin may be that of the host site. They never write to storage. */
export function mayUseBrowserStorage(): boolean {
  return !/[#&]embed=/.test(globalThis.location?.hash ?? '') && globalThis.top === globalThis.window
}

export function readBrowserStorage(key: string, scope: StorageScope = 'browser'): string | null {
  try {
    return storageOf(scope).getItem(PREFIX + key)
  } catch {
    return null
  }
}

/** Returns a stored JSON value, or null if it is missing or damaged. */
export function readStoredJson(key: string, scope: StorageScope = 'browser'): unknown {
  try {
    return JSON.parse(readBrowserStorage(key, scope) ?? 'null')
  } catch {
    return null
  }
}

/** Lists the stored keys that begin with `prefix`. */
export function listStoredKeys(prefix: string, scope: StorageScope): readonly string[] {
  try {
    const storage = storageOf(scope)
    return Array.from({ length: storage.length }, (_, i) => storage.key(i) ?? '')
      .filter((key) => key.startsWith(PREFIX + prefix))
      .map((key) => key.slice(PREFIX.length))
  } catch {
    return []
  }
}

/** Stores a value, or with null removes it. Returns false if storage is blocked or full. */
export function writeBrowserStorage(
  key: string,
  value: string | null,
  scope: StorageScope = 'browser',
): boolean {
  try {
    if (!mayUseBrowserStorage()) return true
    if (value === null) storageOf(scope).removeItem(PREFIX + key)
    else storageOf(scope).setItem(PREFIX + key, value)
    return true
  } catch {
    return false
  }
}
