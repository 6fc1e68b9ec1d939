/** Formats simulated microseconds as seconds, without a unit: `3.250`. */
export function formatSeconds(micros: number): string {
  return (micros / 1_000_000).toFixed(3)
}

/** Returns a file name without its extension, from a view and its times: `etcdscope-inside-n2-3.250s`. */
export function formatFileStem(
  { inside, isSequence }: { readonly inside: string | null; readonly isSequence: boolean },
  ...times: readonly number[]
): string {
  const view = inside === null ? (isSequence ? 'sequence' : 'cluster') : `inside-${inside}`
  return ['etcdscope', view, ...times.map((at) => `${formatSeconds(at)}s`)].join('-')
}
