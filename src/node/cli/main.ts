import { checkLinksCommand } from './check-links.ts'
import { LANGS } from '../../base/lang.ts'
import { runCliProgram, type CliCommandSpec } from './program.ts'
import { exportDataDirsCommand } from './export.ts'
import { DATA_DIR_FLAGS, JSON_FLAG, LANG_FLAG, RUN_FLAGS } from './flags.ts'
import * as features from '../../features/cli.ts'
import type { CommandIo } from './io.ts'
import { shareLinkCommand } from './link.ts'
import { runSimulationCommand } from './run.ts'
import { verifyStoriesCommand } from './story.ts'
import { loadTranslations } from '../../web/i18n/texts.ts'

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
    run: runSimulationCommand,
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
    run: exportDataDirsCommand,
  },
  {
    usage: 'story [files-or-names...]',
    description: 'Play stories, and verify their text against the run. The default is the whole guide.',
    options: {
      ...LANG_FLAG,
      '--release <version>': 'play them on this etcd release',
      '--seed-shift <n>': 'add this to every seed',
      '--quick': 'skip the solutions, the near misses and the replays without deciding lines',
      ...JSON_FLAG,
    },
    examples: ['story two-leaders', 'story my-story.md'],
    run: verifyStoriesCommand,
  },
  {
    usage: 'link [recording-or-story]',
    description: 'Print a link to a moment, or a snippet that embeds it.',
    options: {
      ...RUN_FLAGS,
      '--scene <name>': 'link to a scene of the guide',
      '--lesson <name>': 'link to a lesson',
      '--exercise <name>': 'link to an exercise',
      '--playground <view>': 'embed a playground: cluster, logs, wal, revisions or inside',
      '--step <n>': 'step of the story',
      '--until <n>': 'last step of an embedded clip',
      '--at <time>': 'moment of the run: 2s, or "after line 6" of a script',
      '--embed <parts>': 'parts of an embed, such as stage+narration',
      '--controls <level>': 'playback controls of an embed: none, play or full',
      '--lock <what>': 'what users of an embed may not do: act, seek, or 1 for both',
      '--panel <name>': 'panel to open, such as members, disk or keys',
      '--select <thing>': 'selection, such as member:n2',
      ...LANG_FLAG,
      '--theme <name>': 'light, dark or auto',
      '--base <url>': 'URL at which the site is served; without it, only the # part is printed',
      '--picture <file>': 'write the poster as an SVG file',
      '--html': 'print an <etcd-scope> element',
      '--hugo': 'print it as a Hugo shortcode',
      '--mdx': 'print it for MDX',
      ...JSON_FLAG,
    },
    examples: [
      'link --scene two-leaders --step 2 --base https://example.org/etcdscope/',
      'link --scene wal-rotation --step 2 --until 4 --mdx',
      'link --seed 7 --at 2s --embed stage --html',
    ],
    run: shareLinkCommand,
  },
  {
    usage: 'check-links [paths...]',
    description: 'Report links and embeds in your documentation that no longer show the same thing.',
    options: JSON_FLAG,
    examples: ['check-links content/docs'],
    run: checkLinksCommand,
  },
]

/** All subcommands, in the order that `--help` lists them. */
export const CLI_COMMANDS: readonly CliCommandSpec[] = [
  ...CORE_COMMANDS,
  ...Object.values<readonly CliCommandSpec[]>(features).flat(),
]

/** Runs the `etcdscope` command, and returns its exit code. */
export async function main(argv: readonly string[], io: CommandIo): Promise<number> {
  await Promise.all(LANGS.map(loadTranslations))
  const description = 'Simulate, fuzz and inspect etcd clusters.'
  return runCliProgram({ name: 'etcdscope', description, commands: CLI_COMMANDS }, argv, io)
}
