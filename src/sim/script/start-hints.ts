/** What to look at when a server dies at its start, by etcd's own words; said below them. */
const HINTS: readonly (readonly [is: RegExp, hint: string])[] = [
  [/couldn't find local name/, '--name has to be one of the names in --initial-cluster.'],
  [
    /member count is unequal/,
    '--initial-cluster has to list as many members as `etcdctl member list` does, each under a name of its own.',
  ],
  [
    /no match found for existing member/,
    '--initial-cluster has to have every address as `etcdctl member list` has it.',
  ],
  [
    /address already in use/,
    'A server runs there already: another one needs a --data-dir and addresses of its own.',
  ],
]

/** A line of its own, or nothing. */
export function startHint(text: string): string {
  const hint = HINTS.find(([is]) => is.test(text))?.[1]
  return hint === undefined ? '' : `${hint}\n`
}
