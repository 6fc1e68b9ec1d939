import { closeSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

import { spawnTracked } from './child-processes.mjs'

const READY_TIMEOUT_MS = 120_000

/**
 * Returns the environment for running `build`'s programs: its folder first on the PATH, and none of the user's `ETCD*`
 * variables.
 * @returns {NodeJS.ProcessEnv}
 */
export function createEtcdEnv(build) {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('ETCD')))
  return { ...env, PATH: `${build.dir}:${env.PATH}`, ...(build.release === '3.4' && { ETCDCTL_API: '3' }) }
}

/**
 * Starts a server whose data directory is `dir/<name>` and whose log is `dir/<name>.log`.
 * @param {import('./programs.ts').InstalledEtcdBuild} build
 * @param {string} dir
 * @param {{ name: string, client: string, peer: string }} member
 * @param {string[]} flags
 */
export function startRealEtcdServer(build, dir, { name, client, peer }, flags = []) {
  const logPath = join(dir, `${name}.log`)
  const log = openSync(logPath, 'w')
  const args = [
    `--name=${name}`,
    `--data-dir=${name}`,
    `--listen-client-urls=${client}`,
    `--advertise-client-urls=${client}`,
    `--listen-peer-urls=${peer}`,
    `--initial-advertise-peer-urls=${peer}`,
    '--logger=zap',
    ...flags,
  ]
  const child = spawnTracked(join(build.dir, 'etcd'), args, {
    cwd: dir,
    env: createEtcdEnv(build),
    stdio: ['ignore', log, log],
  })
  closeSync(log)
  const ended = new Promise((resolve) => child.once('close', resolve))
  return {
    /** Throws with the last error in its log if the server has exited. */
    assertRunning() {
      if (child.exitCode === null && child.signalCode === null) return
      const text = readFileSync(logPath, 'utf8')
      const line = text.split('\n').findLast((one) => /"level":"(fatal|panic|error)"|^panic/.test(one))
      throw new Error(`etcd ${name} exited: ${line ?? text.slice(-500)}`)
    },
    async stop() {
      child.kill('SIGKILL')
      await ended
    },
  }
}

/**
 * Runs `etcdctl` or `etcdutl` of `build`. As in a shell, the exit code is 124 after a timeout and 127 for a missing program.
 * @returns {Promise<{ exit: number, stdout: string, stderr: string }>}
 */
export function runRealEtcdTool(
  build,
  [tool, ...args],
  { cwd = build.dir, stdin = '', timeout = 25_000 } = {},
) {
  const child = spawnTracked(join(build.dir, tool), args, { cwd, env: createEtcdEnv(build) })
  const timer = setTimeout(() => child.kill(), timeout)
  const output = { stdout: '', stderr: '' }
  for (const name of ['stdout', 'stderr'])
    child[name].setEncoding('utf8').on('data', (text) => (output[name] += text))
  // Most commands exit without reading their input.
  child.stdin.on('error', () => null).end(stdin)
  return new Promise((resolve) => {
    child.once('error', () => resolve({ exit: 127, stdout: '', stderr: `${tool}: command not found\n` }))
    child.once('close', (code) => resolve({ exit: code ?? 124, ...output }))
  }).finally(() => clearTimeout(timer))
}

/** Repeats an etcdctl command until it succeeds, and returns its stdout. Throws if one of `servers` exits meanwhile. */
export async function retryEtcdctlUntilSuccess(build, servers, endpoint, ...args) {
  const deadline = Date.now() + READY_TIMEOUT_MS
  for (;;) {
    const { exit, stdout, stderr } = await runRealEtcdTool(build, [
      'etcdctl',
      `--endpoints=${endpoint}`,
      ...args,
    ])
    if (exit === 0) return stdout
    for (const server of servers) server.assertRunning()
    if (Date.now() > deadline) throw new Error(`etcdctl ${args.join(' ')} keeps failing: ${stderr}`)
    await sleep(300)
  }
}
