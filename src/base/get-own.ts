/**
 * Looks up an untrusted key in a plain object. Unlike `record[key]`, it returns undefined for what every object
 * inherits, such as `constructor` and `__proto__`.
 */
export function getOwn<T>(record: Readonly<Record<string, T>>, key: string): T | undefined {
  // An unsupported browser gets here to find a figure's still, and may lack `Object.hasOwn`.
  return Object.prototype.hasOwnProperty.call(record, key) ? record[key] : undefined
}
