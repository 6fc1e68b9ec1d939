import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

import { Rng } from '../../src/base/rng.ts'
import { etcdctlTranscript } from '../support/etcdctl-transcript/etcdctl-transcript.ts'
import { printSession } from '../support/etcdctl-transcript/session-file.ts'
import { spawn } from './children.mjs'
import { drawCommand } from './command-lines.mjs'
import { freePorts } from './free-ports.mjs'
import { envOf, etcdctlWhenReady, runTool, startServer } from './real-server.mjs'

const NAMES = ['m1', 'm2', 'm3']
/** Peers count as connected after five seconds; before, changes of the members are refused. */
const SETTLES_S = 7

/**
 * Runs `count` random command lines with the etcdctl and etcdutl of `build` against three of its servers, and then with ours against
 * simulated ones. `exit` is 0 if all outputs agree; `report` lists the differences.
 */
export async function compareSession(build, scratch, count, seed) {
  const ports = await freePorts(NAMES.length * 2)
  const members = NAMES.map((name, i) => ({ name, client: ports[2 * i], peer: ports[2 * i + 1] }))
  const shape = { release: build.version, token: 'sessions', members }
  const url = (port) => `http://127.0.0.1:${port}`
  const flags = [
    `--initial-cluster=${members.map(({ name, peer }) => `${name}=${url(peer)}`).join()}`,
    `--initial-cluster-token=${shape.token}`,
  ]
  const servers = members.map(({ name, client, peer }) =>
    startServer(build, scratch, { name, client: url(client), peer: url(peer) }, flags),
  )
  const session = join(scratch, 'session.txt')
  try {
    await etcdctlWhenReady(
      build,
      servers,
      members.map(({ client }) => url(client)).join(),
      'endpoint',
      'status',
    )
    await sleep(SETTLES_S * 1000)
    writeFileSync(session, printSession(await record({ build, scratch, shape }, Rng.fromSeed(seed), count)))
  } finally {
    await Promise.all(servers.map((server) => server.stop()))
  }
  let report = ''
  const print = (text) => void (report += text)
  return { exit: etcdctlTranscript([session], { out: print, err: print }), report }
}

/** @returns {Promise<import('../support/etcdctl-transcript/etcdctl-case.ts').EtcdctlCase[]>} */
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
  const now = { endpoints, peers, members, leases, isAsked: false }
  const ids = {}
  const cases = []
  for (let place = 1; place <= count; place++) {
    const {
      tool,
      args,
      endpoints: asked,
      stdin = '',
      during = [],
      exit = null,
      grants,
    } = drawCommand(rng, now)
    /** @type {[string, ...string[]]} */
    const argv = [tool, ...(tool === 'etcdctl' ? [`--endpoints=${asked.join()}`] : []), ...args]
    const said =
      exit === 'interrupted' ? await runWatched(cluster, argv, during) : await run(cluster, argv, stdin)
    if (/^Authentication (En|Dis)abled/.test(said.stdout)) now.isAsked = said.stdout.includes('Enabled')
    const granted = grants ? grantedId(said.stdout) : null
    const name = `lease${Object.keys(ids).length + 1}`
    if (granted !== null) {
      ids[name] = granted
      now.leases.push(granted)
    }
    cases.push({
      case: `${String(place).padStart(4, '0')}-${args.find((word) => !word.startsWith('-')) ?? 'none'}`,
      // Some commands of the real one die of their own mistake.
      notRun: said.stderr.includes('panic: ') ? 'the real one panics here' : null,
      notCompared: null,
      cluster: JSON.stringify(shape),
      leader: null,
      env: {},
      before: place === 1 ? [`sleep ${SETTLES_S}`] : [],
      argv,
      stdin,
      during,
      binds: granted === null ? {} : { [name]: granted },
      uses: {},
      ...said,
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
  return runTool(build, argv, { cwd: scratch, stdin })
}

/** A command that does not end by itself: others write meanwhile, then it is interrupted. */
async function runWatched(cluster, [tool, ...args], during) {
  const { build, scratch, shape } = cluster
  const child = spawn(join(build.dir, tool), args, {
    cwd: scratch,
    env: envOf(build),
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
