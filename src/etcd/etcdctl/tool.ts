import type { Release } from '../../model/releases/releases.ts'
import type { CommandSpec } from './command-spec.ts'
import type { FlagSpec } from './pflag.ts'

/** The definition of etcdctl or etcdutl in one release: its commands, global flags and help format. */
export interface CliTool {
  readonly name: 'etcdctl' | 'etcdutl'
  readonly short: string
  readonly release: Release
  /**
   * Returns the commands in registration order. Given a `prefix`, it may return only those whose names start with it.
   */
  readonly commands: (prefix?: string) => readonly CommandSpec[]
  /** Flags that every command accepts. */
  readonly globalFlags: readonly FlagSpec[]
  readonly help: HelpFormat
  /** True if usage errors are printed twice. */
  readonly repeatsErrors: boolean
}

/**
 * Renders a tool's help and usage text. Each method takes a command and its parent; a null command means the tool
 * itself.
 */
export interface HelpFormat {
  /** Returns the text that `--help` prints to stdout. */
  help(tool: CliTool, spec: CommandSpec | null, parent: CommandSpec | null): string
  /** Returns the usage text that accompanies an error. With `withHelp`, it lists the `--help` flag too. */
  usage(
    tool: CliTool,
    spec: CommandSpec | null,
    parent: CommandSpec | null,
    withHelp: boolean,
  ): { readonly out: string; readonly err: string }
}
