import type { Json } from '../../base/big-json.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import { counterIn, membersOf } from './counters.ts'
import type { Pasted, PastedMember, PastedSaying } from './reading.ts'
import { type PrintedRow, rowsIn } from './rows.ts'
import { clockOf, timeOf } from './when.ts'
import { SAYING_IDS, type SayingId, sayingIn } from './sayings.ts'

/** Megabytes of a log are read in a second; more is a file for `grep`. */
const TEXT_MOST = 20_000_000
const LINE_SHOWN = 300

/** `cut`: JSON that ends in its middle, or is of something else. */
export type PastedRefusal = 'unknown' | 'cut' | 'tooLong'

/** What `endpoint status`, `endpoint health` or `member list` printed, lines of a log, an error, the name of an alert, in any order. */
export function readPasted(text: string): Result<Pasted, PastedRefusal> {
  if (text.length > TEXT_MOST) return refuse('tooLong')
  const found = new Found()
  const { rows, documents, lines } = rowsIn(text)
  for (const row of rows) found.row(row)
  const counters = lines.flatMap((line) => counterIn(line) ?? [])
  const clock = documents.length > 0 ? timeOf : clockOf(lines)
  for (const line of lines) if (counterIn(line) === null) found.line(line, clock(line))
  for (const document of documents) found.document(document)
  for (const member of membersOf(counters)) found.member(member)
  if (counters.some(({ name, value }) => name === 'etcd_server_has_leader' && value === 0))
    found.line('etcdserver: no leader (etcd_server_has_leader 0)')
  const { members, sayings } = found
  const isCut = documents.length === 0 && /^\s*[[{]/m.test(text)
  if (members.length === 0 && sayings.length === 0) return refuse(isCut ? 'cut' : 'unknown')
  return ok({ members, sayings })
}

const UNKNOWN: PastedMember = {
  id: null,
  cluster: null,
  name: null,
  endpoint: null,
  peerUrls: [],
  clientUrls: [],
  answers: null,
  version: null,
  leads: null,
  learner: false,
  term: null,
  index: null,
  dbSize: null,
  quota: null,
}

/** An hour before the newest line something was otherwise, perhaps. */
const PRESENT_MILLIS = 3_600_000
const ENDED_BY_ELECTION: readonly SayingId[] = ['no-leader', 'elections', 'proposals-fail']

/** What a client says of a member that does not answer: it tries again. */
const RETRIES = /^retrying of unary invoker failed/

const HAS_ANSWERED = /Active Alarm|etcdserver: (?!no leader|request timed out|server stopped)/

class Found {
  members: readonly PastedMember[] = []
  /** By what was hashed: `revision 100`, with the compaction before it where that is told. */
  private readonly hashes = new Map<string, Set<string>>()
  private readonly said = new Map<SayingId, { line: string; times: number; at: number | null }>()
  /** When the newest line was written, and when somebody was elected last. */
  private newest: number | null = null
  private elected: number | null = null

  get sayings(): readonly PastedSaying[] {
    for (const [hashed, hashes] of this.hashes) {
      const line = `${hashed}: hashes ${[...hashes].join(', ')}`
      if (hashes.size > 1) this.said.set('corrupt', { line, times: hashes.size, at: null })
    }
    const clusters = new Set(this.members.flatMap(({ cluster }) => cluster ?? []))
    if (clusters.size > 1)
      this.said.set('other-cluster', { line: `cluster_id ${[...clusters].join(', ')}`, times: 1, at: null })
    return SAYING_IDS.flatMap((id) => {
      const said = this.said.get(id)
      if (said === undefined || this.isOver(id, said.at)) return []
      return [{ id, line: said.line, times: said.times }]
    })
  }

  /** Lines of yesterday are not the present, and an election ends what was said of having no leader. */
  private isOver(id: SayingId, at: number | null): boolean {
    if (at === null || this.newest === null) return false
    const isEnded = ENDED_BY_ELECTION.includes(id) && this.elected !== null && this.elected >= at
    return isEnded || this.newest - at > PRESENT_MILLIS
  }

  row(row: PrintedRow): void {
    const text = (...names: readonly string[]): string | null =>
      names.map((name) => row.get(name)).find((value) => value !== undefined && value !== '') ?? null
    const learner = text('is learner', 'islearner') === 'true'
    const id = row.has('peerurl') ? text('id') : text('memberid', 'id')
    if (row.has('raft term') || row.has('raftindex')) {
      const leader = text('leader')
      const leads = text('is leader')
      this.member({
        id: hexOf(id),
        cluster: text('clusterid'),
        endpoint: hostOf(text('endpoint')),
        answers: true,
        version: text('version'),
        leads: leads === null ? (leader === null ? null : leader === id) : leads === 'true',
        learner,
        term: numberOf(text('raft term', 'raftterm')),
        index: numberOf(text('raft index', 'raftindex')),
        dbSize: bytesOf(text('db size', 'dbsize')),
        quota: bytesOf(text('quota', 'dbsizequota')),
      })
      this.line(text('errors') ?? '')
    } else if (row.has('health')) {
      this.asked(text('endpoint'), text('health') === 'true', text('error') ?? '')
      this.line(text('error') ?? '')
    } else if (row.has('hash revision') || row.has('hashrevision')) {
      this.hash(text('endpoint'), text('hash'), text('hash revision', 'hashrevision'))
    } else if (row.has('peer addrs') || row.has('peerurl')) {
      this.listed(
        hexOf(id),
        text('name'),
        text('peer addrs', 'peerurl'),
        text('client addrs', 'clienturl'),
        learner,
      )
    }
  }

  /** Of `-w json`, and lines of a server's log. */
  document(document: Json): void {
    if (isList(document)) {
      for (const one of document) this.document(one)
      return
    }
    if (!isRecord(document)) return
    const { Endpoint: endpoint, Status: status, members, msg, health } = document
    if (isRecord(status)) this.status(textOf(endpoint), status)
    else if (isRecord(document.HashKV)) {
      const { hash, hash_revision: revision, compact_revision: compacted } = document.HashKV
      this.hash(
        textOf(endpoint),
        digits(hash),
        revision === undefined ? null : digits(revision),
        numberOf(digits(compacted)),
      )
    } else if (isList(members)) {
      for (const member of members.filter(isRecord)) {
        const urls = (name: string): string => {
          const list = member[name]
          return isList(list) ? list.map(digits).join(',') : ''
        }
        const clients = urls('clientURLs') || urls('clientURLS')
        const id = hexOf(digits(member.ID))
        this.listed(id, textOf(member.name), urls('peerURLs'), clients, member.isLearner === true)
      }
    } else if (typeof health === 'boolean') {
      this.asked(textOf(document.endpoint), health, textOf(document.error) ?? '')
      this.line(textOf(document.error) ?? '')
    } else if (health === 'false' && typeof document.reason === 'string') {
      // Of `/health`.
      this.line(document.reason)
    } else if (typeof msg === 'string') {
      const more = [document.error, document.reason].filter((one) => typeof one === 'string')
      const at = typeof document.ts === 'number' ? document.ts * 1000 : timeOf(textOf(document.ts) ?? '')
      if (!RETRIES.test(msg) || this.members.length === 0) this.line([msg, ...more].join(': '), at)
    } else if (document.raftTerm !== undefined && isRecord(document.header)) {
      this.status(textOf(endpoint), document)
    } else {
      // A report of another tool has such answers somewhere inside.
      const told = textOf(endpoint) ?? textOf(document.endpoint)
      for (const part of Object.values(document))
        this.document(isRecord(part) && told !== null ? { Endpoint: told, ...part } : part)
    }
  }

  line(line: string, at = timeOf(line)): void {
    if (at !== null) this.newest = Math.max(at, this.newest ?? at)
    const cells = line.split(', ')
    const [first = '', second = '', third = ''] = cells
    if (isHex(second) && /^\d+\.\d+\.\d+/.test(third)) return this.statusLine(cells)
    if (isHex(first) && /^(un)?started$/.test(second)) {
      const [, , name = '', peers = '', clients = '', learner] = cells
      return this.listed(first, name === '' ? null : name, peers, clients, learner === 'true')
    }
    const hash = /^(\S+:\d+), (\d+), (\d+)$/.exec(line)
    if (hash !== null) return this.hash(hash[1] ?? '', hash[2] ?? '', hash[3] ?? '')
    const health = /^(\S+) is (un)?healthy: /.exec(line)
    const failed = /^Failed to get the (?:status|hash) of endpoint (\S+)/.exec(line)
    const endpoint = (health ?? failed)?.[1]
    if (endpoint !== undefined) {
      this.asked(endpoint, health !== null && health[2] === undefined, line)
      // That a member is silent is told of the member.
      if (!HAS_ANSWERED.test(line)) return
    }
    const id = sayingIn(line)
    if (id === null) return
    // Lines without a time stand in the order in which they were written.
    if (id === 'elected' && at === null && this.said.get('no-leader')?.line.includes('lost leader') === true)
      this.said.delete('no-leader')
    if (id === 'elected' && at !== null) this.elected = Math.max(at, this.elected ?? at)
    const said = this.said.get(id)
    if (said === undefined) this.said.set(id, { line: line.slice(0, LINE_SHOWN), times: 1, at })
    else {
      said.times++
      said.at = at === null || said.at === null ? null : Math.max(at, said.at)
    }
  }

  /** Who says that an alarm stands, or that he may not be asked so, has answered. */
  private asked(endpoint: string | null, isWell: boolean, error: string): void {
    const learner = error.includes('not supported for learner')
    this.member({ endpoint: hostOf(endpoint), answers: isWell || HAS_ANSWERED.test(error), learner })
  }

  /** Hashes of one revision, behind the same compaction, can be compared; up to 3.5 it is not told of which they are. */
  private hash(
    endpoint: string | null,
    hash: string | null,
    revision: string | null,
    compacted: number | null = null,
  ): void {
    this.member({ endpoint: hostOf(endpoint), answers: true })
    if (hash === null || revision === null) return
    const hashed = `revision ${revision}${compacted ? `, compacted at ${compacted}` : ''}`
    this.hashes.set(hashed, (this.hashes.get(hashed) ?? new Set()).add(hash))
  }

  /** From 3.6 on there are six columns more. */
  private statusLine(cells: readonly string[]): void {
    const isLong = cells.length > 12
    const [endpoint = '', id = '', version = ''] = cells
    const [size = '', quota = null] = isLong ? [cells[4], cells[7]] : [cells[3]]
    const [leads, learner, term = '', index = '', , errors = ''] = cells.slice(isLong ? 8 : 4)
    this.member({
      id,
      endpoint: hostOf(endpoint),
      answers: true,
      version,
      leads: leads === 'true',
      learner: learner === 'true',
      term: numberOf(term),
      index: numberOf(index),
      dbSize: bytesOf(size),
      quota: bytesOf(quota),
    })
    this.line(errors)
  }

  private status(endpoint: string | null, status: { readonly [name: string]: Json }): void {
    const header = isRecord(status.header) ? status.header : {}
    const id = digits(header.member_id)
    this.member({
      id: hexOf(id),
      cluster: digits(header.cluster_id) || null,
      endpoint: hostOf(endpoint),
      answers: true,
      version: textOf(status.version),
      leads: digits(status.leader) === id,
      learner: status.isLearner === true,
      term: numberOf(digits(status.raftTerm)),
      index: numberOf(digits(status.raftIndex)),
      dbSize: numberOf(digits(status.dbSize)),
      quota: numberOf(digits(status.dbSizeQuota)),
    })
    if (isList(status.errors)) for (const error of status.errors) this.line(textOf(error) ?? '')
  }

  private listed(
    id: string | null,
    name: string | null,
    peers: string | null,
    clients: string | null,
    learner: boolean,
  ): void {
    const peerUrls = urlsIn(peers)
    const clientUrls = urlsIn(clients)
    // Who has never started has no name yet.
    this.member({ id, name, peerUrls, clientUrls, learner, ...(name === null ? { answers: false } : {}) })
  }

  /** What is told of one member in several places comes together: by its id, or by where it is asked. */
  member(told: Partial<PastedMember>): void {
    const isIt = (one: PastedMember): boolean =>
      (told.id != null && told.id === one.id) ||
      (told.endpoint != null &&
        (told.endpoint === one.endpoint || one.clientUrls.some((url) => hostOf(url) === told.endpoint))) ||
      (told.clientUrls ?? []).some((url) => one.endpoint !== null && hostOf(url) === one.endpoint)
    const known = this.members.find(isIt)
    const news = Object.fromEntries(Object.entries(told).filter(([, value]) => value !== null))
    if (known === undefined) this.members = [...this.members, { ...UNKNOWN, ...news }]
    else {
      const learner = known.learner || told.learner === true
      this.members = this.members.map((one) => (one === known ? { ...one, ...news, learner } : one))
    }
  }
}

function isRecord(value: Json | undefined): value is { readonly [name: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function isList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value)
}

function textOf(value: Json | undefined): string | null {
  return typeof value === 'string' ? value : null
}

/** A number or a text as it stood there. */
function digits(value: Json | undefined): string {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'bigint' ? `${value}` : ''
}

function isHex(text: string): boolean {
  return /^[\da-f]{6,16}$/.test(text)
}

/** Ids stand in decimals in JSON and fields, and in hex elsewhere. */
function hexOf(id: string | null): string | null {
  if (id === null || id === '') return null
  if (/^\d{17,20}$/.test(id)) return BigInt(id).toString(16)
  return /^[\da-f]{1,16}$/.test(id) ? id : null
}

function hostOf(endpoint: string | null): string | null {
  return endpoint === null ? null : endpoint.replace(/^\w+:\/\//, '').replace(/\/$/, '')
}

function urlsIn(text: string | null): readonly string[] {
  return (text ?? '').split(/,\s*/).filter((url) => url !== '')
}

function numberOf(text: string | null): number | null {
  return text !== null && /^\d{1,15}$/.test(text) ? Number(text) : null
}

const UNITS: Readonly<Record<string, number>> = { B: 1, kB: 1e3, MB: 1e6, GB: 1e9, TB: 1e12 }

/** `25 kB`, or a number. */
function bytesOf(text: string | null): number | null {
  const [, size = '', unit = 'B'] = /^([\d.]+)(?: ([kMGT]?B))?$/.exec(text ?? '') ?? []
  return size === '' ? null : Number(size) * (UNITS[unit] ?? 1)
}
