/** What the reader's browser remembers, for good or for this tab; in opaque origins and private windows simply nothing. */
export type Memory = 'browser' | 'tab'

function storageOf(memory: Memory): Storage {
  return memory === 'browser' ? localStorage : sessionStorage
}

export function remembered(key: string, memory: Memory = 'browser'): string | null {
  try {
    return storageOf(memory).getItem(`etcdscope.${key}`)
  } catch {
    return null
  }
}

/** In somebody's page nothing is stored: the origin may be that of his documentation. */
export function remember(key: string, value: string, memory: Memory = 'browser'): void {
  try {
    if (/[#&]embed=/.test(globalThis.location?.hash ?? '') || globalThis.top !== globalThis.window) return
    storageOf(memory).setItem(`etcdscope.${key}`, value)
  } catch {
    return
  }
}
