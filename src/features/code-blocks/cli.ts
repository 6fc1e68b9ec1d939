import { JSON_FLAG, RELEASE_FLAG } from '../../node/cli/flags.ts'
import type { CliCommandSpec } from '../../node/cli/program.ts'
import { checkDocsCommand } from './node/check-docs.ts'

export const codeBlocks: readonly CliCommandSpec[] = [
  {
    usage: 'check-docs [paths...]',
    description: 'Run the etcdctl examples of a built site, and report outdated output.',
    options: {
      ...RELEASE_FLAG,
      '--strict': 'also fail on output that differs only in its data',
      ...JSON_FLAG,
    },
    examples: ['check-docs public --release 3.6'],
    run: checkDocsCommand,
  },
]
