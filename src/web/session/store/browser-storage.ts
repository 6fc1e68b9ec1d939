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

/**
 * Stores a value. If storage is full, it removes as many of the `expendable` keys as it takes, in their order. Returns false
 * if that is not enough, and then nothing has been removed.
 */
export function writeMakingRoom(
  key: string,
  value: string,
  scope: StorageScope,
  listExpendable: () => readonly string[],
): boolean {
  if (writeBrowserStorage(key, value, scope)) return true
  const removed = new Map<string, string | null>()
  for (const old of listExpendable().filter((one) => one !== key)) {
    removed.set(old, readBrowserStorage(old, scope))
    writeBrowserStorage(old, null, scope)
    if (writeBrowserStorage(key, value, scope)) return true
  }
  for (const [old, text] of removed) writeBrowserStorage(old, text, scope)
  return false
}

let hasAskedToPersist = false

/** Asks the browser, once per page load, not to evict the site's storage. Firefox asks the user in turn. */
export function requestPersistentStorage(): void {
  if (hasAskedToPersist || !mayUseBrowserStorage()) return
  hasAskedToPersist = true
  // Only a secure context has `navigator.storage`.
  void (navigator as Partial<Navigator>).storage?.persist().catch(() => undefined)
}
