import { RUN_FLAGS } from '../../node/cli/args.ts'
import type { CliCommandSpec } from '../../node/cli/program.ts'

export const serve: readonly CliCommandSpec[] = [
  {
    usage: 'serve',
    description: 'Run a simulated cluster in real time for real etcd clients, and watch it on a page.',
    options: {
      '--members <n>': RUN_FLAGS['--members <n>'],
      '--release <version>': 'etcd release, such as 3.7 or 3.5.12 (default: 3.6)',
      '--port <n>':
        'first of the ports for the members and the page, or 0 for any free ones (default: 23791)',
      '--seed <n>': RUN_FLAGS['--seed <n>'],
      '--set <key=value>': RUN_FLAGS['--set <key=value>'],
      '--json': 'print the endpoints and the URL as one line of JSON',
    },
    examples: [
      'serve --port 0 --json',
      'serve --members 5 --release 3.5 --port 12000',
      'serve --set latencyMs=1 --set jitterMs=0',
    ],
    run: async (args, io) => (await import('./node/serve-command.ts')).serveCommand(args, io),
  },
]
