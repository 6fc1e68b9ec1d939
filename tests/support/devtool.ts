import { type Command, dispatch, runAsProcess } from '../../src/node/cli/dispatch.ts'
import type { Io } from '../../src/node/cli/io.ts'
import { etcdctlTranscript } from './etcdctl-transcript/etcdctl-transcript.ts'
import { raftTranscript } from './raft-transcript/raft-transcript.ts'
import { whyFuzzCommand } from './why-fuzz/why-fuzz.ts'

const COMMANDS: Readonly<Record<string, Command>> = {
  'raft-transcript': raftTranscript,
  'etcdctl-transcript': etcdctlTranscript,
  'why-fuzz': whyFuzzCommand,
}
const USAGE = `npm run -s devtool -- raft-transcript PATH… [--rewrite [--out DIR]] [--json]
npm run -s devtool -- etcdctl-transcript SESSION [--json]
npm run -s devtool -- why-fuzz [--seeds 1..100] [--release 3.6.8] [--off RULE]… [--jobs N] [--json]
`

/** Runs one of the test tools. Returns the exit code: 0, 1 when a check failed, 2 for bad usage. */
export function devtool(argv: readonly string[], io: Io): Promise<number> {
  return dispatch(COMMANDS, USAGE, argv, io)
}

/** Entry point of `npm run devtool`. */
export function start(): Promise<void> {
  return runAsProcess(devtool)
}
