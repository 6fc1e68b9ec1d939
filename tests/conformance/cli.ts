import { main } from '../../src/node/cli/main.ts'

/** Runs the `etcdscope` command in this process and returns its stdout. Throws if the exit code is not 0. */
export async function runEtcdscopeCli(...argv: string[]): Promise<string> {
  let [out, err] = ['', '']
  const exit = await main(argv, { out: (text) => (out += text), err: (text) => (err += text) })
  if (exit !== 0) throw new Error(`etcdscope ${argv[0]} exited with ${exit}: ${err || out.slice(0, 500)}`)
  return out
}
