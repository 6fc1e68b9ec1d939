import { formatSeconds } from '../../../../base/format-seconds.ts'

/** Returns a file name without its extension, from a view and its times: `etcdscope-inside-n2-3.250s`. */
export function formatFileStem(
  { inside, isSequence }: { readonly inside: string | null; readonly isSequence: boolean },
  ...times: readonly number[]
): string {
  const view = inside === null ? (isSequence ? 'sequence' : 'cluster') : `inside-${inside}`
  return ['etcdscope', view, ...times.map((at) => `${formatSeconds(at, 3)}s`)].join('-')
}
