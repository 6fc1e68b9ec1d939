import {
  isInVersionRange,
  MINOR_VERSIONS,
  type VersionRange,
  type MinorVersion,
  minorVersionOf,
  type ReleaseName,
  type EtcdRelease,
} from '../../model/releases/releases.ts'
import type { EtcdctlInvocation } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import type { CommandCoroutine } from './program.ts'

/** The definition of an etcdctl or etcdutl command, modeled on `cobra.Command`. */
export interface EtcdctlCommandSpec extends VersionRange {
  /** The usage line as shown in the help. */
  readonly use: string
  readonly short: string
  /** The long description shown in the help. */
  readonly long?: string
  readonly example?: string
  readonly flags?: readonly FlagSpec[]
  /** Flags that all subcommands inherit. */
  readonly persistent?: readonly FlagSpec[]
  /** The exact number of positional arguments. If omitted, the command validates them itself. */
  readonly exactArgs?: number
  /**
   * Runs the command. One that sends no requests returns its exit code directly. A command with neither `run` nor
   * `subcommands` is not implemented yet.
   */
  readonly run?: (cmd: EtcdctlInvocation) => CommandCoroutine | number
  /** Subcommands in alphabetical order. */
  readonly subcommands?: readonly EtcdctlCommandSpec[]
  /** The heading under which newer releases list the command in the help. */
  readonly group?: EtcdctlHelpGroup
  /** Fields that change in later releases, keyed by the minor release that changes them. */
  readonly overrides?: { readonly [R in MinorVersion]?: Partial<EtcdctlCommandSpec> }
}

/** The headings of etcdctl's grouped help, in display order. */
export const ETCDCTL_HELP_GROUPS = [
  'Key-value commands',
  'Cluster maintenance commands',
  'Concurrency commands',
  'Authentication commands',
  'Utility commands',
] as const
type EtcdctlHelpGroup = (typeof ETCDCTL_HELP_GROUPS)[number]

/** Resolves command specs for a release, keeping only the commands and flags that it has. */
export function commandsForRelease(
  commands: readonly EtcdctlCommandSpec[],
  release: ReleaseName,
): readonly EtcdctlCommandSpec[] {
  return commands
    .filter((spec) => isInVersionRange(spec, release))
    .map((spec) => commandForRelease(spec, release))
}

function commandForRelease(first: EtcdctlCommandSpec, release: ReleaseName): EtcdctlCommandSpec {
  const spec = MINOR_VERSIONS.slice(0, MINOR_VERSIONS.indexOf(minorVersionOf(release)) + 1).reduce(
    (known, one) => ({ ...known, ...first.overrides?.[one] }),
    first,
  )
  const { flags, persistent, subcommands } = spec
  return {
    ...spec,
    ...(flags !== undefined && { flags: flagsForRelease(flags, release) }),
    ...(persistent !== undefined && { persistent: flagsForRelease(persistent, release) }),
    ...(subcommands !== undefined && { subcommands: commandsForRelease(subcommands, release) }),
  }
}

export function flagsForRelease(flags: readonly FlagSpec[], release: ReleaseName): readonly FlagSpec[] {
  return flags.filter((flag) => isInVersionRange(flag, release))
}

/** Returns a command's full name without its arguments, such as `lease grant`. */
export function fullCommandName({ use }: Pick<EtcdctlCommandSpec, 'use'>): string {
  return use.split(/ [<[({]/)[0] ?? use
}

/** Returns the last word of a command's full name, such as `grant` for `lease grant`. */
export function commandName(spec: Pick<EtcdctlCommandSpec, 'use'>): string {
  return fullCommandName(spec).split(' ').at(-1) ?? ''
}

/** The definition of etcdctl or etcdutl in one release: its commands, global flags and help format. */
export interface CliTool {
  readonly name: 'etcdctl' | 'etcdutl'
  readonly short: string
  readonly release: EtcdRelease
  /**
   * Returns the commands in registration order. Given a `prefix`, it may return only those whose names start with it.
   */
  readonly commands: (prefix?: string) => readonly EtcdctlCommandSpec[]
  /** Flags that every command accepts. */
  readonly globalFlags: readonly FlagSpec[]
  readonly help: CliHelpFormat
  /** True if usage errors are printed twice. */
  readonly repeatsErrors: boolean
}

/**
 * Renders a tool's help and usage text. Each method takes a command and its parent; a null command means the tool
 * itself.
 */
export interface CliHelpFormat {
  /** Returns the text that `--help` prints to stdout. */
  help(tool: CliTool, spec: EtcdctlCommandSpec | null, parent: EtcdctlCommandSpec | null): string
  /** Returns the usage text that accompanies an error. With `withHelp`, it lists the `--help` flag too. */
  usage(
    tool: CliTool,
    spec: EtcdctlCommandSpec | null,
    parent: EtcdctlCommandSpec | null,
    withHelp: boolean,
  ): { readonly out: string; readonly err: string }
}
