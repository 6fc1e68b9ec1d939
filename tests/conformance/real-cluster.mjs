import { spawnSync } from 'node:child_process'
import { createWriteStream, existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs'
import { cp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'

import { idToHex } from '../../src/base/id64.ts'
import { computeInitialMemberId } from '../../src/etcd/pb/membership.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import { spawnTracked } from './child-processes.mjs'
import { StraceSlowDisk } from './real-disk.mjs'
import { TcpFaultProxyNetwork } from './real-network.mjs'
import { createEtcdEnv } from './real-server.mjs'

const COMMAND_TIMEOUT_MS = 60_000
const HEALTHY_MS = 5_500
/** The longest normal fsync. A `slow-disk` input up to this value restores normal speed. */
const NORMAL_FSYNC_MICROS = 20_000
/** Offset from a member's advertised peer port, where the proxy listens, to the port of the real server. */
const PROXY_PORT_OFFSET = 1000

/**
 * A cluster of real etcd servers that runs lab scripts. It uses the simulation's ports on a unique loopback address, so
 * that clusters can run in parallel. DIFF: a crash is a SIGKILL, so the kernel still flushes writes that were not
 * synced.
 */
export class RealCluster {
  #build
  #host = allocateLoopbackHost()
  #strace
  #dir = mkdtempSync(join(tmpdir(), 'etcdscope-real-'))
  #members = new Map()
  #open = []
  #died = new Set()
  #proxiedPorts = new Set()
  /** @type {string[]} */
  #flags = []
  #lease = '0'
  #isBegun = false
  #network = new TcpFaultProxyNetwork((id) => [...this.#members.values()].find((one) => one.id === id)?.name)

  /** `strace` is the path of the strace binary, needed only for slow disks. */
  constructor(build, count, strace) {
    this.#build = build
    this.#strace = strace
    for (let i = 1; i <= count; i++) this.#add(`n${i}`, null)
  }

  get names() {
    return [...this.#members.keys()]
  }

  /** The `host:port` at which each member serves clients. */
  get endpoints() {
    return [...this.#members.values()].map(({ client }) => new URL(client).host)
  }

  /** Returns whether this etcd build accepts `--flag=value`. Its help text does not list every flag. */
  takes(flag) {
    return spawnSync(join(this.#build.dir, 'etcd'), [flag, '--version']).status === 0
  }

  /**
   * Starts the cluster, runs a script and shuts down. Returns one row per etcdctl command, and the members that exited
   * on their own.
   */
  async play(script) {
    try {
      await this.start()
      const rows = await this.run(script)
      await Promise.all(this.#open.map((one) => waitForExit(one, 8000)))
      return { rows, died: [...this.#died].map((name) => ({ name, words: this.#lastWords(name) })) }
    } finally {
      await this.close()
    }
  }

  /** Starts all members. `flags` apply to every start and restart. The caller must call `close`. */
  async start(flags = []) {
    this.#flags = flags
    for (const name of this.names) await this.#start(name)
  }

  /**
   * Runs a script and returns `{ line, stdout, stderr, exit }` for each etcdctl command. The row of a background
   * command is filled in when it exits.
   */
  async run(script) {
    const lines = parseLabScript(script)
    if (!lines.ok) throw new Error(lines.error)
    const rows = []
    for (const line of lines.value) {
      const row = await this.#do(line)
      if (row !== undefined) rows.push(row)
      this.#isBegun = true
    }
    return rows
  }

  async close() {
    for (const { child, disk } of this.#members.values()) {
      child?.kill('SIGKILL')
      disk?.close()
    }
    await Promise.all(this.#open.map((one) => waitForExit(one, 0)))
    this.#network.close()
    await sleep(200)
    await rm(this.#dir, { recursive: true, force: true })
  }

  /** Calls a member's JSON gateway at a path such as `kv/put`. Throws on an error response. */
  async post(name, call, request) {
    return (await this.#fetch(name, call, request, AbortSignal.timeout(COMMAND_TIMEOUT_MS))).json()
  }

  /**
   * Opens a watch through the gateway. Returns an array that grows with each event: the value for a put, or `DELETE`.
   */
  async watch(name, request) {
    const { body } = await this.#fetch(name, 'watch', { create_request: request }, null)
    if (body === null) throw new Error('a watch has a stream')
    const received = []
    createInterface({ input: Readable.from(body) })
      .on('error', () => null)
      .on('line', (line) => {
        for (const { type, kv } of JSON.parse(line).result?.events ?? [])
          received.push(type ?? atob(kv.value))
      })
    return received
  }

  /**
   * Delays a member's WAL system calls by `millis` until it exits or `slow-disk` changes it. For `calls`, see
   * `StraceSlowDisk.hold`.
   */
  async holdDisk(name, millis, calls) {
    const member = this.#members.get(name)
    member.disk?.close()
    member.disk = await StraceSlowDisk.hold(
      this.#strace,
      member.child.pid,
      join(this.#dir, name),
      millis,
      calls,
    )
  }

  /** Closes a member's peer connections, discarding any data buffered on cut links. */
  breakLines(name) {
    this.#network.drop(name)
  }

  logOf(name) {
    const path = join(this.#dir, `${name}.log`)
    return existsSync(path) ? readFileSync(path, 'utf8') : ''
  }

  async #fetch(name, call, request, signal) {
    const url = `${this.#members.get(name).client}/v3/${call}`
    const response = await fetch(url, { method: 'POST', body: JSON.stringify(request), signal })
    if (!response.ok) throw new Error(`${call}: ${await response.text()}`)
    return response
  }

  /**
   * Registers a member. `id` is given for a joining member, and is null for initial members, whose ids derive from
   * their peer URLs.
   */
  #add(name, id) {
    const port = clientPortOf(name)
    const [client, peer] = [port, port + 1].map((at) => `http://${this.#host}:${at}`)
    const own = id ?? idToHex(computeInitialMemberId([peer], 'etcd-cluster')).replace(/^0+/, '')
    this.#members.set(name, {
      name,
      id: own,
      joins: id !== null,
      port,
      client,
      peer,
      child: null,
      disk: null,
      paused: false,
      isRemoved: false,
      peerPort: port + 1,
      flags: {},
    })
  }

  get #running() {
    return [...this.#members.values()].filter(({ child, paused }) => child?.exitCode === null && !paused)
  }

  async #start(name, forceNewCluster = false) {
    const member = this.#members.get(name)
    const { peerPort, client, peer, joins } = member
    if (!this.#proxiedPorts.has(peerPort))
      await this.#network.open(name, this.#host, peerPort, peerPort + PROXY_PORT_OFFSET)
    this.#proxiedPorts.add(peerPort)
    const known = [...this.#members.values()].filter((one) => (joins ? !one.isRemoved : !one.joins))
    const flags = {
      name,
      'data-dir': name,
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': `http://${this.#host}:${peerPort + PROXY_PORT_OFFSET}`,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': known.map((one) => `${one.name}=${one.peer}`).join(),
      'initial-cluster-state': joins ? 'existing' : 'new',
      logger: 'zap',
      ...member.flags,
    }
    const argv = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
    argv.push(...this.#flags)
    if (forceNewCluster) argv.push('--force-new-cluster')
    member.child = spawnTracked(join(this.#build.dir, 'etcd'), argv, {
      cwd: this.#dir,
      env: createEtcdEnv(this.#build),
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    const { child } = member
    // A deliberate stop clears `member.child` first, so this records only unexpected exits.
    child.once('exit', () => member.child === child && this.#died.add(name))
    const log = createWriteStream(join(this.#dir, `${name}.log`), { flags: 'a' })
    for (const stream of [member.child.stdout, member.child.stderr]) stream.pipe(log, { end: false })
  }

  /** Waits until a starting member serves its peers or exits, so that a slow start does not use up the script's next `wait`. */
  async #untilServing({ child, peerPort }) {
    const url = `http://${this.#host}:${peerPort + PROXY_PORT_OFFSET}/version`
    const deadline = Date.now() + COMMAND_TIMEOUT_MS
    while (child.exitCode === null && child.signalCode === null && Date.now() < deadline) {
      const response = await fetch(url, { signal: AbortSignal.timeout(1000) }).catch(() => null)
      if (response !== null) return void (await response.body?.cancel())
      await sleep(50)
    }
  }

  async #end(name, signal) {
    const member = this.#members.get(name)
    const { child } = member
    member.child = null
    if (child === null || child.exitCode !== null) return
    if (member.paused) child.kill('SIGCONT')
    member.paused = false
    const ended = new Promise((resolve) => child.once('exit', resolve))
    child.kill(signal)
    member.disk?.close()
    member.disk = null
    await Promise.race([ended, sleep(30_000, null, { ref: false }).then(() => child.kill('SIGKILL'))])
    this.#network.drop(name)
  }

  async #do({ text, action }) {
    switch (action.kind) {
      case 'etcdctl':
        return this.#ask(text, action)
      case 'etcd':
        return void (await this.#launch(action.argv))
      case 'wait':
        return void (await sleep(action.micros / 1000))
      case 'wait-until':
        return void (await this.#until(action.what))
      case 'input':
        return void (await this.#input(action.input))
      default:
        throw new Error(`a real cluster cannot play: ${text}`)
    }
  }

  /** Runs an `etcd` line whose flags are written as `--flag=value`. Its peer URLs only move the member's proxy. */
  async #launch(argv) {
    const {
      name,
      'listen-peer-urls': url,
      'force-new-cluster': force,
      ...flags
    } = Object.fromEntries(argv.map((word) => /^--([^=]+)=(.*)$/.exec(word.join(''))?.slice(1) ?? []))
    const member = this.#members.get(name)
    delete flags['initial-advertise-peer-urls']
    member.flags = flags
    if (url !== undefined) member.peerPort = Number(new URL(url).port)
    await this.#start(name, force === 'true')
    await this.#untilServing(member)
  }

  async #input(input) {
    const member = this.#members.get(input.member)
    switch (input.kind) {
      case 'crash':
        return this.#end(input.member, 'SIGKILL')
      case 'stop':
        return this.#end(input.member, 'SIGTERM')
      case 'start':
      case 'restart':
        await this.#start(input.member, input.forceNewCluster)
        return this.#untilServing(member)
      case 'pause':
        member.paused = true
        return member.child?.kill('SIGSTOP')
      case 'resume':
        member.paused = false
        return member.child?.kill('SIGCONT')
      case 'transfer':
        return this.#lead(member)
      case 'campaign':
        // A real member cannot be told to campaign, so support this only at the start of a script, to choose the
        // leader.
        if (this.#isBegun) break
        await this.#until('leader')
        await sleep(1000)
        return this.#lead(member)
      case 'wipe':
        return rm(join(this.#dir, input.member), { recursive: true, force: true })
      case 'copy-dir':
        // Create the directory first, so that a wiped data dir can be copied too.
        mkdirSync(join(this.#dir, input.member), { recursive: true })
        return cp(join(this.#dir, input.member), join(this.#dir, `copy-${input.as}`), { recursive: true })
      case 'restore-dir':
        await rm(join(this.#dir, input.member), { recursive: true, force: true })
        return cp(join(this.#dir, `copy-${input.copy}`), join(this.#dir, input.member), {
          recursive: true,
        })
      case 'partition': {
        const cutLinks = input.groups.flatMap((group) =>
          group.flatMap((from) =>
            input.groups.filter((one) => one !== group).flatMap((one) => one.map((to) => `${from}>${to}`)),
          ),
        )
        return this.#network.cut(cutLinks)
      }
      case 'slow-disk':
        return input.micros > NORMAL_FSYNC_MICROS
          ? this.holdDisk(input.member, input.micros / 1000)
          : void member.disk?.letGo().catch(() => null)
      case 'heal':
        return this.#network.cut([])
      case 'cut':
        return this.#network.cut([...this.#network.cuts, `${input.from}>${input.to}`])
      case 'restore-link':
        return this.#network.cut([...this.#network.cuts].filter((cut) => cut !== `${input.from}>${input.to}`))
      case 'latency':
        return void this.#network.latency.set(`${input.from}>${input.to}`, input.micros / 1000)
    }
    throw new Error(`a real cluster cannot play: ${input.kind}`)
  }

  async #lead(member) {
    const states = await Promise.all(this.#running.map(({ client }) => fetchStatus(client)))
    const leader = this.#running.find((_, i) => states[i] !== null && states[i].leader === states[i].id)
    if (leader === undefined || leader === member) return
    await this.#ask(`etcdctl --endpoints=${leader.client} move-leader ${member.id}`, { background: false })
  }

  /**
   * Runs an etcdctl command against the first running member, as the simulation does. `endpoint` and `defrag` go to all
   * running members.
   */
  async #ask(text, { background }) {
    const targetsAll = /\betcdctl (?:-\S+ )*(endpoint|defrag)\b/.test(text)
    const candidates = this.#running.length > 0 ? this.#running : [...this.#members.values()]
    const endpoints = (targetsAll ? candidates : candidates.slice(0, 1)).map(({ client }) => client).join()
    const line = text
      .replace(/\s*&$/, '')
      .replaceAll('127.0.0.1:', `${this.#host}:`)
      .replace(/\b10\.0\.0\.(\d+):2380/g, (_, place) => `${this.#host}:${Number(place) * 10_000 + 2380}`)
      .replace(/\$(n\d+)/g, (_, name) => this.#members.get(name)?.id ?? '0')
      .replaceAll('$lease', this.#lease)
      // Client names (`as c1`) matter only to the visualization.
      .replace(/\bas \w+ (?=etcdctl )/g, '')
    const env = createEtcdEnv(this.#build)
    if (!line.includes('--endpoints')) env.ETCDCTL_ENDPOINTS = endpoints
    // Use a separate process group, so that SIGINT reaches every process in a pipeline.
    const child = spawnTracked('bash', ['-c', line], {
      cwd: this.#dir,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    })
    const row = { line: text, stdout: '', stderr: '', exit: /** @type {number | null} */ (null), ms: 0 }
    const statusEndpoint = /endpoint status.* --endpoints=([^ ,]+)/.exec(line)?.[1]
    if (statusEndpoint !== undefined)
      void fetchLeadershipMetrics(statusEndpoint).then((metrics) => Object.assign(row, { metrics }))
    const began = Date.now()
    for (const name of ['stdout', 'stderr']) child[name].on('data', (bytes) => (row[name] += bytes))
    const ended = new Promise((resolve) => child.once('close', resolve)).then((exit) => {
      row.exit = exit ?? 130
      row.ms = Date.now() - began
      this.#learn(row.stdout)
    })
    if (background) this.#open.push({ child, ended })
    else await waitForExit({ child, ended }, COMMAND_TIMEOUT_MS)
    return row
  }

  #learn(stdout) {
    this.#lease = /^lease (\w+) granted/.exec(stdout)?.[1] ?? this.#lease
    const added = /^Member\s+(\w+) added.*?ETCD_NAME="(\w+)"/s.exec(stdout)
    if (added !== null) this.#add(added[2], added[1])
    const removed = /^Member\s+(\w+) removed/.exec(stdout)?.[1]
    for (const member of this.#members.values()) if (member.id === removed) member.isRemoved = true
  }

  async #until(what) {
    const voting = [...this.#members.values()].filter(({ isRemoved }) => !isRemoved).length
    /** @type {number | null} */
    let healthySince = null
    for (const end = Date.now() + COMMAND_TIMEOUT_MS; Date.now() < end; await sleep(100)) {
      const states = await Promise.all(this.#running.map(({ client }) => fetchStatus(client)))
      const led = states.flatMap((one) => (one !== null && one.leader !== '0' ? [one] : []))
      const isLed = led.length * 2 > voting && new Set(led.map(({ leader }) => leader)).size === 1
      if (what === 'leader' && isLed) return
      const isHealthy =
        isLed && led.length === voting && new Set(led.map(({ applied }) => applied)).size === 1
      healthySince = isHealthy ? (healthySince ?? Date.now()) : null
      if (healthySince !== null && Date.now() - healthySince > HEALTHY_MS) return
    }
  }

  #lastWords(name) {
    const lines = this.logOf(name).trimEnd().split('\n')
    return lines.findLast((line) => /"fatal"|"panic"|^panic/.test(line)) ?? lines.at(-1) ?? ''
  }
}

let hosts = 0

/** Returns a loopback address that is unique to one cluster, even across test processes. */
export function allocateLoopbackHost() {
  return `127.${1 + ((process.pid >> 8) % 250)}.${process.pid & 255}.${1 + (hosts++ % 250)}`
}

/** Returns a member's client port, which is the same as in the simulation. */
export function clientPortOf(name) {
  return 2379 + (name === 'n1' ? 0 : Number(name.slice(1)) * 10_000)
}

/** Reads a member's leadership gauges from `/metrics`. Returns null if it does not respond. */
async function fetchLeadershipMetrics(endpoint) {
  try {
    const page = await (
      await fetch(`http://${endpoint}/metrics`, { signal: AbortSignal.timeout(4000) })
    ).text()
    return {
      leads: /^etcd_server_is_leader 1/m.test(page),
      hasLeader: /^etcd_server_has_leader 1/m.test(page),
    }
  } catch {
    return null
  }
}

/** Waits for a command to exit, and interrupts it after `timeoutMs`. */
async function waitForExit({ child, ended }, timeoutMs) {
  const isOver = await Promise.race([ended.then(() => true), sleep(timeoutMs, false, { ref: false })])
  if (isOver || child.exitCode !== null || child.signalCode !== null) return
  process.kill(-child.pid, 'SIGINT')
  await ended
}

async function fetchStatus(client) {
  try {
    const response = await fetch(`${client}/v3/maintenance/status`, {
      method: 'POST',
      body: '{}',
      signal: AbortSignal.timeout(500),
    })
    const { header, leader = '0', raftAppliedIndex = '0' } = await response.json()
    return { id: header.member_id, leader, applied: raftAppliedIndex }
  } catch {
    return null
  }
}
