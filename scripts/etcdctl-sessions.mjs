import { spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { register } from 'tsx/esm/api'

import { drawCommand } from './command-lines.mjs'
import { freePorts } from './free-ports.mjs'

register()
const { Rng } = await import('../src/base/rng.ts')
const { MINORS } = await import('../src/run/releases/releases.ts')
const { etcdctlTranscript } = await import('../tests/support/etcdctl-transcript/etcdctl-transcript.ts')
const { printSession } = await import('../tests/support/etcdctl-transcript/session-file.ts')

const NAMES = ['m1', 'm2', 'm3']
const COMMAND_MS = 25_000
/** Peers count as connected after five seconds; before, changes of the members are refused. */
const SETTLES_S = 7

/**
 * Random command lines, run in order by the etcdctl and etcdutl of a build against three of its servers, and then by ours against
 * simulated ones. Gives the number of lines, and what ours said otherwise. `keep`: the file in which the session stays.
 */
export async function compareSession(build, { count, seed, keep = null }) {
  const scratch = mkdtempSync(join(tmpdir(), 'etcdscope-etcdctl-'))
  const session = keep ?? join(scratch, 'session.txt')
  const cluster = await startCluster(build, scratch)
  try {
    await sleep(SETTLES_S * 1000)
    writeFileSync(session, printSession(await record(cluster, Rng.fromSeed(seed), count)))
  } finally {
    await Promise.all(cluster.children.map(stop))
  }
  let said = ''
  const tell = (text) => void (said += text)
  const exit = etcdctlTranscript([session], { out: tell, err: tell })
  rmSync(scratch, { recursive: true, force: true })
  return { same: exit === 0, said }
}

/** Those that we speak as and that cannot be asked here. */
export function releasesWithout(builds) {
  return MINORS.filter((release) => !builds.some((build) => build.release === release))
}

async function startCluster(build, scratch) {
  const ports = await freePorts(NAMES.length * 2)
  const members = NAMES.map((name, i) => ({ name, client: ports[2 * i], peer: ports[2 * i + 1] }))
  const url = (port) => `http://127.0.0.1:${port}`
  const initial = members.map(({ name, peer }) => `${name}=${url(peer)}`).join()
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('ETCD')))
  if (build.release === '3.4') env.ETCDCTL_API = '3'
  const children = members.map(({ name, client, peer }) => {
    const log = openSync(join(scratch, `${name}.log`), 'w')
    const flags = {
      name,
      'data-dir': name,
      'listen-client-urls': url(client),
      'advertise-client-urls': url(client),
      'listen-peer-urls': url(peer),
      'initial-advertise-peer-urls': url(peer),
      'initial-cluster': initial,
      'initial-cluster-token': 'sessions',
      logger: 'zap',
    }
    const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
    return spawn(join(build.dir, 'etcd'), args, { cwd: scratch, env, stdio: ['ignore', log, log] })
  })
  const shape = { release: build.version, token: 'sessions', members }
  return { build, scratch, env, children, shape }
}

async function stop(child) {
  const ended = new Promise((resolve) => child.once('close', resolve))
  if (child.exitCode !== null) return
  child.kill('SIGTERM')
  const patience = setTimeout(() => child.kill('SIGKILL'), 10_000)
  await ended
  clearTimeout(patience)
}

/** @returns {Promise<import('../tests/support/etcdctl-transcript/etcdctl-case.ts').EtcdctlCase[]>} */
async function record(cluster, rng, count) {
  const { shape } = cluster
  const endpoints = shape.members.map(({ client }) => `127.0.0.1:${client}`)
  const peers = shape.members.map(({ peer }) => `http://127.0.0.1:${peer}`)
  const list = JSON.parse(
    run(cluster, ['etcdctl', `--endpoints=${endpoints[0]}`, 'member', 'list', '-w', 'json']).stdout.replace(
      /"ID":(\d+)/g,
      '"ID":"$1"',
    ),
  )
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
    const said = exit === 'interrupted' ? await runWatched(cluster, argv, during) : run(cluster, argv, stdin)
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

function run({ build, scratch, env }, [tool, ...args], stdin = '') {
  const { status, stdout, stderr, error } = spawnSync(join(build.dir, tool), args, {
    cwd: scratch,
    env,
    input: stdin,
    encoding: 'utf8',
    timeout: COMMAND_MS,
  })
  // There is no etcdutl in 3.4.
  if (error !== undefined && 'code' in error && error.code === 'ENOENT')
    return { exit: 127, stdout: '', stderr: `${tool}: command not found\n` }
  return { exit: status ?? 124, stdout, stderr }
}

/** A command that does not end by itself: others write meanwhile, then it is interrupted. */
async function runWatched(cluster, [tool, ...args], during) {
  const { build, scratch, env, shape } = cluster
  const child = spawn(join(build.dir, tool), args, { cwd: scratch, env, stdio: ['ignore', 'pipe', 'pipe'] })
  let [stdout, stderr] = ['', '']
  child.stdout.setEncoding('utf8').on('data', (text) => (stdout += text))
  child.stderr.setEncoding('utf8').on('data', (text) => (stderr += text))
  const ended = new Promise((resolve) => child.once('close', (code) => resolve(code)))
  await sleep(600)
  const endpoint = `--endpoints=127.0.0.1:${shape.members[0].client}`
  for (const line of during) {
    run(cluster, ['etcdctl', endpoint, ...line.split(' ')])
    await sleep(120)
  }
  await sleep(300)
  const exit = child.exitCode ?? 'interrupted'
  if (child.exitCode === null) child.kill('SIGINT')
  await ended
  return { exit, stdout, stderr }
}
