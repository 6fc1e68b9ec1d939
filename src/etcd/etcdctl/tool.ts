import type { Release } from '../../model/releases/releases.ts'
import type { CommandSpec } from './command-spec.ts'
import type { FlagSpec } from './pflag.ts'

/** One of etcd's command line tools, as one release has it. */
export interface Tool {
  readonly name: 'etcdctl' | 'etcdutl'
  readonly short: string
  readonly release: Release
  /** In the order in which it knows them. `begun`: those whose names begin so are enough. */
  readonly commands: (begun?: string) => readonly CommandSpec[]
  /** Flags of every command. */
  readonly global: readonly FlagSpec[]
  readonly help: HelpForm
  /** Mistakes in a command line are told twice. */
  readonly repeats: boolean
}

/** How a tool tells what its commands are for. A command is asked about with the one that holds it; null: the tool itself. */
export interface HelpForm {
  /** For `--help`, on stdout. */
  help(tool: Tool, spec: CommandSpec | null, parent: CommandSpec | null): string
  /** Beside a mistake. `withHelp`: the flag `--help` is listed, too. */
  usage(
    tool: Tool,
    spec: CommandSpec | null,
    parent: CommandSpec | null,
    withHelp: boolean,
  ): { readonly out: string; readonly err: string }
}
