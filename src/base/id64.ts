declare const id64Brand: unique symbol

/**
 * A 64-bit ID (of a member, cluster, request or lease), stored as exactly 16 lowercase hex digits. IDs can exceed 2^53,
 * so they are never numbers. The padded string is a cheap Map key, survives JSON and structured clone, and sorts with
 * `<` like the unsigned integer.
 */
export type Id64 = string & { readonly [id64Brand]: 'Id64' }

/** Raft's None: no member, no vote, no leader. */
export const ID_NONE = '0000000000000000' as Id64

/** Creates an ID from an unsigned integer below 2^64. */
export function id64(value: bigint | number): Id64 {
  return BigInt.asUintN(64, BigInt(value)).toString(16).padStart(16, '0') as Id64
}

/** Parses up to 16 hex digits into an ID. Returns undefined for any other input. */
export function parseId64(hex: string): Id64 | undefined {
  return /^[0-9a-fA-F]{1,16}$/.test(hex) ? (hex.toLowerCase().padStart(16, '0') as Id64) : undefined
}

/** Formats an ID like Go's `%x`: no leading zeros, and `0` for `ID_NONE`. */
export function idToHex(id: Id64): string {
  const hex = id.replace(/^0+/, '')
  return hex === '' ? '0' : hex
}

/** Formats an ID in decimal, like Go's `%d`. */
export function idToDecimal(id: Id64): string {
  return idToBigint(id).toString()
}

export function idToBigint(id: Id64): bigint {
  return BigInt(`0x${id}`)
}
