import type { EtcdRelease } from '../../model/releases/releases.ts'
import type { EtcdctlCommandSpec } from './command-spec.ts'
import type { FlagSpec } from './pflag.ts'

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
