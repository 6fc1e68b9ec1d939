import { formatSeconds } from '../../../../base/text.ts'

/** Returns a file name without its extension, from a view and its times: `etcdscope-inside-n2-3.250s`. */
export function formatFileStem(
  { inside, stage }: { readonly inside: string | null; readonly stage: string },
  ...times: readonly number[]
): string {
  const view = inside === null ? stage : `inside-${inside}`
  return ['etcdscope', view, ...times.map((at) => `${formatSeconds(at, 3)}s`)].join('-')
}
