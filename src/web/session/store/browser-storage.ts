/**
 * Where a value is stored: `browser` is localStorage and `tab` is sessionStorage. Where storage is unavailable, nothing
 * is stored.
 */
export type StorageScope = 'browser' | 'tab'

function storageOf(scope: StorageScope): Storage {
  return scope === 'browser' ? localStorage : sessionStorage
}

export function readBrowserStorage(key: string, scope: StorageScope = 'browser'): string | null {
  try {
    return storageOf(scope).getItem(`etcdscope.${key}`)
  } catch {
    return null
  }
}

/** Stores a value, ignoring errors. Does nothing in embeds and frames, whose origin may be that of the host site. */
export function writeBrowserStorage(key: string, value: string, scope: StorageScope = 'browser'): void {
  try {
    if (/[#&]embed=/.test(globalThis.location?.hash ?? '') || globalThis.top !== globalThis.window) return
    storageOf(scope).setItem(`etcdscope.${key}`, value)
  } catch {
    return
  }
}
