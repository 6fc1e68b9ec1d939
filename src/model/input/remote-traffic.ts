import { isRemoteClientName } from './client-name.ts'
import type { Input } from './input.ts'

/** Returns whether an input is a remote client's request or cancellation. Every other input is a user action. */
export function isRemoteTraffic(input: Input): boolean {
  return (input.kind === 'client' || input.kind === 'interrupt') && isRemoteClientName(input.client)
}
