import {
  isThere,
  MINORS,
  type Lifetime,
  type Minor,
  minorNameOf,
  type ReleaseName,
} from '../../model/releases/releases.ts'
import type { Invocation } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import type { Program } from './program.ts'

/** A command of etcdctl or etcdutl. */
export interface CommandSpec extends Lifetime {
  /** As the help writes it. */
  readonly use: string
  readonly short: string
  /** More words of its help. */
  readonly long?: string
  readonly example?: string
  readonly flags?: readonly FlagSpec[]
  /** Flags that every command below it has, too. */
  readonly persistent?: readonly FlagSpec[]
  /** How many words it takes; not given: it counts them itself. */
  readonly takes?: number
  /** One that asks nobody gives its exit code at once. Without `run` and `subs` it is not there yet. */
  readonly run?: (line: Invocation) => Program | number
  /** In the order of the alphabet. */
  readonly subs?: readonly CommandSpec[]
  /** Under which title the help of newer releases lists it. */
  readonly group?: Group
  /** What newer releases say otherwise. */
  readonly newer?: { readonly [R in Minor]?: Partial<CommandSpec> }
}

/** In the order in which they are listed. */
export const GROUPS = [
  'Key-value commands',
  'Cluster maintenance commands',
  'Concurrency commands',
  'Authentication commands',
  'Utility commands',
] as const
export type Group = (typeof GROUPS)[number]

/** The commands that a release has, each with the flags that it has there. */
export function commandsOf(commands: readonly CommandSpec[], release: ReleaseName): readonly CommandSpec[] {
  return commands.filter((spec) => isThere(spec, release)).map((spec) => commandOf(spec, release))
}

function commandOf(first: CommandSpec, release: ReleaseName): CommandSpec {
  const spec = MINORS.slice(0, MINORS.indexOf(minorNameOf(release)) + 1).reduce(
    (known, one) => ({ ...known, ...first.newer?.[one] }),
    first,
  )
  const { flags, persistent, subs } = spec
  return {
    ...spec,
    ...(flags !== undefined && { flags: flagsOf(flags, release) }),
    ...(persistent !== undefined && { persistent: flagsOf(persistent, release) }),
    ...(subs !== undefined && { subs: commandsOf(subs, release) }),
  }
}

export function flagsOf(flags: readonly FlagSpec[], release: ReleaseName): readonly FlagSpec[] {
  return flags.filter((flag) => isThere(flag, release))
}

/** The words that name it: `lease grant`. */
export function pathOf({ use }: Pick<CommandSpec, 'use'>): string {
  return use.split(/ [<[({]/)[0] ?? use
}

/** The last of them. */
export function nameOf(spec: Pick<CommandSpec, 'use'>): string {
  return pathOf(spec).split(' ').at(-1) ?? ''
}
