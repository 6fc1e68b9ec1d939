import { spawnSync } from 'node:child_process'
import { createWriteStream, existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs'
import { cp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'

import { hexOf } from '../../src/base/id64.ts'
import { memberId } from '../../src/model/pb/membership.ts'
import { parseLabScript } from '../../src/model/script/lab-script.ts'
import { spawn } from './children.mjs'
import { HeldDisk } from './real-disk.mjs'
import { RealNetwork } from './real-network.mjs'
import { envOf } from './real-server.mjs'

const LINE_MS = 60_000
const HEALTHY_MS = 5_500
/** So long any fsync may take. */
const ANY_DISK_MICROS = 20_000
/** The real servers listen so far above their doors. */
const BEHIND = 1000

/**
 * Servers of a real etcd that play a lab script. Their addresses are those of the simulation, on a loopback address of their own, so
 * that clusters can run side by side. DIFF: a crash is a kill, after which the kernel still writes what it had taken.
 */
export class RealCluster {
  #build
  #host = ownHost()
  #strace
  #dir = mkdtempSync(join(tmpdir(), 'etcdscope-real-'))
  #members = new Map()
  #open = []
  #died = new Set()
  /** @type {string[]} */
  #flags = []
  #lease = '0'
  #isBegun = false
  #network = new RealNetwork((id) => [...this.#members.values()].find((one) => one.id === id)?.name)

  /** `strace`: its path, needed only to slow a disk down. */
  constructor(build, count, strace) {
    this.#build = build
    this.#strace = strace
    for (let i = 1; i <= count; i++) this.#add(`n${i}`, null)
  }

  get names() {
    return [...this.#members.keys()]
  }

  /** Whether its etcd takes `--flag=value`; its help does not name all. */
  takes(flag) {
    return spawnSync(join(this.#build.dir, 'etcd'), [flag, '--version']).status === 0
  }

  /** From the start to the end. One row a client line, and who has ever died by itself. */
  async play(script) {
    try {
      await this.start()
      const rows = await this.run(script)
      await Promise.all(this.#open.map((one) => endOf(one, 8000)))
      return { rows, died: [...this.#died].map((name) => ({ name, words: this.#lastWords(name) })) }
    } finally {
      await this.close()
    }
  }

  /** `flags`: for every server, at every start. Whoever starts it has to `close` it. */
  async start(flags = []) {
    this.#flags = flags
    for (const name of this.names) await this.#start(name)
  }

  /** One row a client line: `{ line, stdout, stderr, exit }`. That of a line with `&` is filled in when it ends. */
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
    await Promise.all(this.#open.map((one) => endOf(one, 0)))
    this.#network.close()
    await sleep(200)
    await rm(this.#dir, { recursive: true, force: true })
  }

  /** Asks a member by its gateway: `kv/put`. Throws when it is refused. */
  async post(name, call, request) {
    return (await this.#fetch(name, call, request, AbortSignal.timeout(LINE_MS))).json()
  }

  /** A watch by the gateway, once it is open: a list that grows by each value that it hears, and by `DELETE`. */
  async watch(name, request) {
    const { body } = await this.#fetch(name, 'watch', { create_request: request }, null)
    if (body === null) throw new Error('a watch has a stream')
    const heard = []
    createInterface({ input: Readable.from(body) })
      .on('error', () => null)
      .on('line', (line) => {
        for (const { type, kv } of JSON.parse(line).result?.events ?? []) heard.push(type ?? atob(kv.value))
      })
    return heard
  }

  /** Until the process ends, or `slow-disk` says otherwise. `calls`: as `HeldDisk` has them. */
  async holdDisk(name, millis, calls) {
    const member = this.#members.get(name)
    member.disk?.close()
    member.disk = await HeldDisk.hold(this.#strace, member.child.pid, join(this.#dir, name), millis, calls)
  }

  /** Its connections to the others end, and what waited in them for a cut to be mended is lost. */
  breakLines(name) {
    this.#network.drop(name)
  }

  logOf(name) {
    const path = join(this.#dir, `${name}.log`)
    return existsSync(path) ? readFileSync(path, 'utf8') : ''
  }

  async #fetch(name, call, request, signal) {
    const url = `${this.#members.get(name).client}/v3/${call}`
    const answer = await fetch(url, { method: 'POST', body: JSON.stringify(request), signal })
    if (!answer.ok) throw new Error(`${call}: ${await answer.text()}`)
    return answer
  }

  /** `id`: of one that joins; the first ones have theirs by their address. */
  #add(name, id) {
    const port = portOf(name)
    const [client, peer] = [port, port + 1].map((at) => `http://${this.#host}:${at}`)
    const own = id ?? hexOf(memberId([peer], 'etcd-cluster')).replace(/^0+/, '')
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
      // A name that is given again keeps its door.
      isOpen: this.#members.get(name)?.isOpen ?? false,
    })
  }

  get #running() {
    return [...this.#members.values()].filter(({ child, paused }) => child?.exitCode === null && !paused)
  }

  async #start(name, forceNewCluster = false) {
    const member = this.#members.get(name)
    const { port, client, peer, joins } = member
    if (!member.isOpen) await this.#network.open(name, this.#host, port + 1, port + 1 + BEHIND)
    member.isOpen = true
    const known = [...this.#members.values()].filter((one) => (joins ? !one.isRemoved : !one.joins))
    const flags = {
      name,
      'data-dir': name,
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': `http://${this.#host}:${port + 1 + BEHIND}`,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': known.map((one) => `${one.name}=${one.peer}`).join(),
      'initial-cluster-state': joins ? 'existing' : 'new',
      logger: 'zap',
    }
    const argv = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
    argv.push(...this.#flags)
    if (forceNewCluster) argv.push('--force-new-cluster')
    member.child = spawn(join(this.#build.dir, 'etcd'), argv, {
      cwd: this.#dir,
      env: envOf(this.#build),
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    const { child } = member
    // Who is ended by us is no longer its member's child.
    child.once('exit', () => member.child === child && this.#died.add(name))
    const log = createWriteStream(join(this.#dir, `${name}.log`), { flags: 'a' })
    for (const stream of [member.child.stdout, member.child.stderr]) stream.pipe(log, { end: false })
  }

  /** Waits until a starting member serves its peers or exits, so that a slow start does not use up the script's next `wait`. */
  async #untilServing({ child, port }) {
    const url = `http://${this.#host}:${port + 1 + BEHIND}/version`
    const deadline = Date.now() + LINE_MS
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
        // Only to say who leads when a story begins: a real member cannot be told to.
        if (this.#isBegun) break
        await this.#until('leader')
        await sleep(1000)
        return this.#lead(member)
      case 'wipe':
        return rm(join(this.#dir, input.member), { recursive: true, force: true })
      case 'copy-dir':
        // A wiped disk is copied, too.
        mkdirSync(join(this.#dir, input.member), { recursive: true })
        return cp(join(this.#dir, input.member), join(this.#dir, `copy-${input.as}`), { recursive: true })
      case 'put-back':
        await rm(join(this.#dir, input.member), { recursive: true, force: true })
        return cp(join(this.#dir, `copy-${input.copy}`), join(this.#dir, input.member), {
          recursive: true,
        })
      case 'partition': {
        const apart = input.groups.flatMap((group) =>
          group.flatMap((from) =>
            input.groups.filter((one) => one !== group).flatMap((one) => one.map((to) => `${from}>${to}`)),
          ),
        )
        return this.#network.cut(apart)
      }
      case 'slow-disk':
        return input.micros > ANY_DISK_MICROS
          ? this.holdDisk(input.member, input.micros / 1000)
          : void member.disk?.letGo().catch(() => null)
      case 'heal':
        return this.#network.cut([])
      case 'cut':
        return this.#network.cut([...this.#network.cuts, `${input.from}>${input.to}`])
      case 'mend':
        return this.#network.cut([...this.#network.cuts].filter((cut) => cut !== `${input.from}>${input.to}`))
      case 'latency':
        return void this.#network.latency.set(`${input.from}>${input.to}`, input.micros / 1000)
    }
    throw new Error(`a real cluster cannot play: ${input.kind}`)
  }

  async #lead(member) {
    const states = await Promise.all(this.#running.map(({ client }) => statusOf(client)))
    const leader = this.#running.find((_, i) => states[i] !== null && states[i].leader === states[i].id)
    if (leader === undefined || leader === member) return
    await this.#ask(`etcdctl --endpoints=${leader.client} move-leader ${member.id}`, { background: false })
  }

  /** A line of etcdctl goes to the first member that runs, as ours does; where each is asked, to all. */
  async #ask(text, { background }) {
    const everybody = /\betcdctl (?:-\S+ )*(endpoint|defrag)\b/.test(text)
    const there = this.#running.length > 0 ? this.#running : [...this.#members.values()]
    const endpoints = (everybody ? there : there.slice(0, 1)).map(({ client }) => client).join()
    const line = text
      .replace(/\s*&$/, '')
      .replaceAll('127.0.0.1:', `${this.#host}:`)
      .replace(/\b10\.0\.0\.(\d+):2380/g, (_, place) => `${this.#host}:${Number(place) * 10_000 + 2380}`)
      .replace(/\$(n\d+)/g, (_, name) => this.#members.get(name)?.id ?? '0')
      .replaceAll('$lease', this.#lease)
      // Who asks is for the picture alone.
      .replace(/\bas \w+ (?=etcdctl )/g, '')
    const env = envOf(this.#build)
    if (!line.includes('--endpoints')) env.ETCDCTL_ENDPOINTS = endpoints
    // A group of its own, so that Ctrl-C reaches all that a pipe is made of.
    const child = spawn('bash', ['-c', line], {
      cwd: this.#dir,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    })
    const row = { line: text, stdout: '', stderr: '', exit: /** @type {number | null} */ (null), ms: 0 }
    const asked = /endpoint status.* --endpoints=([^ ,]+)/.exec(line)?.[1]
    if (asked !== undefined) void beliefOf(asked).then((metrics) => Object.assign(row, { metrics }))
    const began = Date.now()
    for (const name of ['stdout', 'stderr']) child[name].on('data', (bytes) => (row[name] += bytes))
    const ended = new Promise((resolve) => child.once('close', resolve)).then((exit) => {
      row.exit = exit ?? 130
      row.ms = Date.now() - began
      this.#learn(row.stdout)
    })
    if (background) this.#open.push({ child, ended })
    else await endOf({ child, ended }, LINE_MS)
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
    let well = null
    for (const end = Date.now() + LINE_MS; Date.now() < end; await sleep(100)) {
      const states = await Promise.all(this.#running.map(({ client }) => statusOf(client)))
      const led = states.flatMap((one) => (one !== null && one.leader !== '0' ? [one] : []))
      const isLed = led.length * 2 > voting && new Set(led.map(({ leader }) => leader)).size === 1
      if (what === 'leader' && isLed) return
      const isWell = isLed && led.length === voting && new Set(led.map(({ applied }) => applied)).size === 1
      well = isWell ? (well ?? Date.now()) : null
      if (well !== null && Date.now() - well > HEALTHY_MS) return
    }
  }

  #lastWords(name) {
    const lines = this.logOf(name).trimEnd().split('\n')
    return lines.findLast((line) => /"fatal"|"panic"|^panic/.test(line)) ?? lines.at(-1) ?? ''
  }
}

let hosts = 0

/** A loopback address that no other cluster has, also none of another process. */
export function ownHost() {
  return `127.${1 + ((process.pid >> 8) % 250)}.${process.pid & 255}.${1 + (hosts++ % 250)}`
}

/** Where a member's clients find it, as in the simulation. */
export function portOf(name) {
  return 2379 + (name === 'n1' ? 0 : Number(name.slice(1)) * 10_000)
}

/** What `/metrics` says of who leads; null when it does not answer. */
async function beliefOf(endpoint) {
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

/** Waits for a line's end; it is interrupted when that takes too long. */
async function endOf({ child, ended }, most) {
  const isOver = await Promise.race([ended.then(() => true), sleep(most, false, { ref: false })])
  if (isOver || child.exitCode !== null || child.signalCode !== null) return
  process.kill(-child.pid, 'SIGINT')
  await ended
}

async function statusOf(client) {
  try {
    const answer = await fetch(`${client}/v3/maintenance/status`, {
      method: 'POST',
      body: '{}',
      signal: AbortSignal.timeout(500),
    })
    const { header, leader = '0', raftAppliedIndex = '0' } = await answer.json()
    return { id: header.member_id, leader, applied: raftAppliedIndex }
  } catch {
    return null
  }
}
