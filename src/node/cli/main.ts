import { checkDocsCommand } from './check-docs.ts'
import { checkHistoryCommand } from './check-history.ts'
import { checkLinksCommand } from './check-links.ts'
import { type Command, dispatch } from './dispatch.ts'
import { exportCommand } from './export.ts'
import { findCommand } from './find.ts'
import { gradeCommand } from './grade.ts'
import { inspectCommand } from './inspect.ts'
import type { Io } from './io.ts'
import { linkCommand } from './link.ts'
import { runCommand } from './run.ts'
import { storyCommand } from './story.ts'
import { swarmCommand } from './swarm.ts'

const COMMANDS: Readonly<Record<string, Command>> = {
  run: runCommand,
  swarm: swarmCommand,
  export: exportCommand,
  inspect: inspectCommand,
  story: storyCommand,
  find: findCommand,
  grade: gradeCommand,
  link: linkCommand,
  'check-links': checkLinksCommand,
  'check-docs': checkDocsCommand,
  'check-history': checkHistoryCommand,
}
const USAGE = `etcdscope run [RECORDING.json | LINK] [--script FILE] [--seed N] [--members N | --data-dir PATH… [--force-new-cluster NAME]] [--until 30s] [--set key=value]… [--save FILE] [--metrics DIR] [--json]
etcdscope swarm [--seeds 1..1000] [--time 60s] [--release 3.6.8] [--off RULE]… [--tamper | --upgrade] [--config FILE] [--jobs N] [--json]
etcdscope swarm merge FILE… [--json]
etcdscope export (RECORDING.json | LINK | --script FILE | --data-dir PATH…) [--at T] [--member NAME|all] --out DIR [--json]
etcdscope inspect (PATH… [--plan] | --text FILE | -) [--release 3.7] [--json]
etcdscope story [FILE… | NAME…] [--lang zh] [--release 3.7] [--seed-shift N] [--quick] [--json]
etcdscope find (TEXT… | -) [--lang zh] [--json]
etcdscope grade LINK… | --file LINKS.txt [--json | --csv]
etcdscope link (--script FILE | --scene NAME | FILE.md | RECORDING.json) [--at 'after line 6' | --step 2] [--embed PARTS] [--select member:n2] [--ratio 4/3] [--lang zh] [--base URL] [--picture FILE.svg] [--html | --json]
etcdscope check-links DIR|FILE… [--json]
etcdscope check-docs DIR|FILE… [--release 3.7] [--strict] [--json]
etcdscope check-history FILE [--json]
`

/** The `etcdscope` command; returns the exit code: 0, 1 when what was asked failed, 2 for bad usage. */
export function main(argv: readonly string[], io: Io): Promise<number> {
  return dispatch(COMMANDS, USAGE, argv, io)
}
