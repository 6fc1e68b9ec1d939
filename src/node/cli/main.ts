import { runCliProgram, type CliCommandSpec } from './program.ts'
import { DATA_DIR_FLAGS, JSON_FLAG, RUN_FLAGS, type CommandIo } from './args.ts'
import * as features from '../../features/cli.ts'
import { STORY_COMMAND } from './story-command.ts'
import { loadAllLanguages } from '../../i18n/translator.ts'
import { installCodecs } from '../../model/application.ts'

const CORE_COMMANDS: readonly CliCommandSpec[] = [
  {
    usage: 'run [recording-or-link]',
    description: 'Simulate a cluster, and print its final state and trace hash.',
    options: {
      ...RUN_FLAGS,
      ...DATA_DIR_FLAGS,
      '--until <time>': 'simulated time at which to stop, such as 30s',
      '--save <file>': 'write the recording to a JSON file',
      ...JSON_FLAG,
    },
    examples: ['run --seed 7 --members 5 --until 10s', 'run "#seed=7&t=5s" --json'],
    run: async (args, io) => (await import('./run.ts')).runSimulationCommand(args, io),
  },
  {
    usage: 'export [recording-or-link]',
    description: 'Write data directories that a real etcd can start from.',
    options: {
      ...RUN_FLAGS,
      ...DATA_DIR_FLAGS,
      '--at <time>': 'simulated time of the export',
      '--member <name>': 'member to export, or "all"',
      '--out <dir>': 'output directory (required)',
      ...JSON_FLAG,
    },
    examples: ['export --seed 7 --at 5s --out cluster'],
    run: async (args, io) => (await import('./export.ts')).exportDataDirsCommand(args, io),
  },
  STORY_COMMAND,
]

/** Returns all subcommands, in the order that `--help` lists them. */
export function listCliCommands(extraCommands: readonly CliCommandSpec[]): readonly CliCommandSpec[] {
  return [...CORE_COMMANDS, ...extraCommands, ...Object.values<readonly CliCommandSpec[]>(features).flat()]
}

/**
 * Runs the `etcdscope` command, and returns its exit code.
 * @param extraCommands Those that need the build tools, such as `embed`, which the entry point supplies.
 */
export function main(
  argv: readonly string[],
  io: CommandIo,
  extraCommands: readonly CliCommandSpec[] = [],
): Promise<number> {
  const description = 'Simulate an etcd cluster.'
  const commands = listCliCommands(extraCommands)
  return runCliProgram({ name: 'etcdscope', description, commands, prepare }, argv, io)
}

async function prepare(): Promise<void> {
  installCodecs(await import('../../features/codecs.ts'))
  await loadAllLanguages()
}
