import { JSON_FLAG } from '../../node/cli/flags.ts'
import { inspectCommand } from './node/inspect.ts'
import type { CliCommandSpec } from '../../node/cli/program.ts'

export const inspect: readonly CliCommandSpec[] = [
  {
    usage: 'inspect [paths...]',
    description: 'Analyze real data directories and backups.',
    options: {
      '--plan': 'also print a recovery plan',
      '--release <version>': 'etcd release that would start from the files',
      ...JSON_FLAG,
    },
    examples: ['inspect /var/lib/etcd --plan'],
    run: inspectCommand,
  },
]
