import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

import { Rng } from '../../src/base/rng.ts'
import { etcdctlTranscriptCommand } from '../support/etcdctl-transcript/etcdctl-transcript.ts'
import { formatEtcdctlTranscript } from '../support/etcdctl-transcript/session-file.ts'
import { spawnTracked } from './child-processes.mjs'
import { randomEtcdctlCommand } from './command-lines.mjs'
import { reserveTestPorts } from '../support/ports.ts'
import {
  createEtcdEnv,
  retryEtcdctlUntilSuccess,
  runRealEtcdTool,
  startRealEtcdServer,
} from './real-server.mjs'

const NAMES = ['m1', 'm2', 'm3']
/**
 * Seconds to wait after startup. etcd rejects membership changes until its peers have been connected for five seconds.
 */
const SETTLE_SECONDS = 7

/**
 * Runs `count` random command lines with the etcdctl and etcdutl of `build` against three of its servers, and then with ours against
 * simulated ones. `exit` is 0 if all outputs agree; `report` lists the differences.
 */
export async function compareWithRealEtcdctl(build, scratch, count, seed) {
  const ports = await reserveTestPorts(NAMES.length * 2)
  const members = NAMES.map((name, i) => ({ name, client: ports[2 * i], peer: ports[2 * i + 1] }))
  const shape = { release: build.version, token: 'sessions', members }
  const url = (port) => `http://127.0.0.1:${port}`
  const flags = [
    `--initial-cluster=${members.map(({ name, peer }) => `${name}=${url(peer)}`).join()}`,
    `--initial-cluster-token=${shape.token}`,
    // On a busy disk, a slow fsync would cost the cluster its leader.
    '--unsafe-no-fsync',
  ]
  const servers = members.map(({ name, client, peer }) =>
    startRealEtcdServer(build, scratch, { name, client: url(client), peer: url(peer) }, flags),
  )
  const session = join(scratch, 'session.txt')
  try {
    await retryEtcdctlUntilSuccess(
      build,
      servers,
      members.map(({ client }) => url(client)).join(),
      'endpoint',
      'status',
    )
    await sleep(SETTLE_SECONDS * 1000)
    writeFileSync(
      session,
      formatEtcdctlTranscript(await record({ build, scratch, shape }, Rng.fromSeed(seed), count)),
    )
  } finally {
    await Promise.all(servers.map((server) => server.stop()))
  }
  let report = ''
  const print = (text) => void (report += text)
  return {
    exit: etcdctlTranscriptCommand({ positional: [session], flags: new Map() }, { out: print, err: print }),
    report,
  }
}

/** @returns {Promise<import('../support/etcdctl-transcript/etcdctl-case.ts').EtcdctlTestCase[]>} */
async function record(cluster, rng, count) {
  const { shape } = cluster
  const endpoints = shape.members.map(({ client }) => `127.0.0.1:${client}`)
  const peers = shape.members.map(({ peer }) => `http://127.0.0.1:${peer}`)
  const { stdout } = await run(cluster, [
    'etcdctl',
    `--endpoints=${endpoints[0]}`,
    'member',
    'list',
    '-w',
    'json',
  ])
  const list = JSON.parse(stdout.replace(/"ID":(\d+)/g, '"ID":"$1"'))
  const members = shape.members.map(({ name }) =>
    BigInt(list.members.find((member) => member.name === name).ID).toString(16),
  )
  /** @type {string[]} */
  const leases = []
  const now = { endpoints, peers, members, leases, isAuthEnabled: false }
  const ids = {}
  const cases = []
  for (let caseNumber = 1; caseNumber <= count; caseNumber++) {
    const {
      tool,
      args,
      endpoints: asked,
      stdin = '',
      during = [],
      exit = null,
      grants,
    } = randomEtcdctlCommand(rng, now)
    /** @type {[string, ...string[]]} */
    const argv = [tool, ...(tool === 'etcdctl' ? [`--endpoints=${asked.join()}`] : []), ...args]
    const output =
      exit === 'interrupted'
        ? await runUntilInterrupted(cluster, argv, during)
        : await run(cluster, argv, stdin)
    if (/^Authentication (En|Dis)abled/.test(output.stdout))
      now.isAuthEnabled = output.stdout.includes('Enabled')
    const granted = grants ? grantedId(output.stdout) : null
    const name = `lease${Object.keys(ids).length + 1}`
    if (granted !== null) {
      ids[name] = granted
      now.leases.push(granted)
    }
    cases.push({
      case: `${String(caseNumber).padStart(4, '0')}-${args.find((word) => !word.startsWith('-')) ?? 'none'}`,
      // Some command lines make the real tool panic.
      notRun: output.stderr.includes('panic: ') ? 'the real one panics here' : null,
      notCompared: null,
      cluster: JSON.stringify(shape),
      leader: null,
      env: {},
      before: caseNumber === 1 ? [`sleep ${SETTLE_SECONDS}`] : [],
      argv,
      stdin,
      during,
      binds: granted === null ? {} : { [name]: granted },
      uses: {},
      ...output,
    })
  }
  return cases
}

function grantedId(stdout) {
  const id = /^lease ([0-9a-f]+) granted/m.exec(stdout)?.[1]
  if (id !== undefined) return id
  const decimal = /"ID"\s?:\s?(\d+)/.exec(stdout)?.[1]
  return decimal === undefined ? null : BigInt(decimal).toString(16)
}

function run({ build, scratch }, argv, stdin = '') {
  return runRealEtcdTool(build, argv, { cwd: scratch, stdin })
}

/** Runs a command that does not exit by itself, executes the `during` commands meanwhile, and then interrupts it. */
async function runUntilInterrupted(cluster, [tool, ...args], during) {
  const { build, scratch, shape } = cluster
  const child = spawnTracked(join(build.dir, tool), args, {
    cwd: scratch,
    env: createEtcdEnv(build),
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let [stdout, stderr] = ['', '']
  child.stdout.setEncoding('utf8').on('data', (text) => (stdout += text))
  child.stderr.setEncoding('utf8').on('data', (text) => (stderr += text))
  const ended = new Promise((resolve) => child.once('close', (code) => resolve(code)))
  await sleep(600)
  const endpoint = `--endpoints=127.0.0.1:${shape.members[0].client}`
  for (const line of during) {
    await run(cluster, ['etcdctl', endpoint, ...line.split(' ')])
    await sleep(120)
  }
  await sleep(300)
  const exit = child.exitCode ?? 'interrupted'
  if (child.exitCode === null) child.kill('SIGINT')
  await ended
  return { exit, stdout, stderr }
}
