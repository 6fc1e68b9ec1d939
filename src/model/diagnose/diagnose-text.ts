import type { Json } from '../../base/big-json.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { parseMetricSample, membersFromMetrics } from './metric-samples.ts'
import type { PastedTextDiagnosis, DiagnosedMember, KnownErrorMatch } from './diagnosis.ts'
import { type EtcdctlRow, splitEtcdctlOutput } from './split-etcdctl-output.ts'
import type { ServerLogReport } from '../server-logs/log-report.ts'
import { listErrorsToRepair, withoutLogSymptoms } from '../server-logs/without-log-symptoms.ts'
import { KNOWN_ERROR_IDS, type KnownErrorId, matchKnownError } from './known-errors.ts'

/** Maximum input length. Server logs of any size go to `ServerLogReader` instead. */
const MAX_TEXT_LENGTH = 20_000_000
const MAX_LINE_LENGTH = 300

/** Why pasted text could not be diagnosed. `cut` means JSON that is truncated or unrelated to etcd. */
export type DiagnosisError = 'unknown' | 'cut' | 'tooLong'

/**
 * Diagnoses pasted text: any mix of `endpoint status`, `endpoint health` and `member list` output, metrics, errors
 * and alert names. Of a server log, it reads only the errors that need repair; `ServerLogReader` diagnoses the rest.
 * Its report, `logs`, supplies those errors when the log is wrapped or too long to be in `text`.
 */
export function diagnosePastedText(
  text: string,
  logs: ServerLogReport | null = null,
): Result<PastedTextDiagnosis, DiagnosisError> {
  if (text.length > MAX_TEXT_LENGTH) return err('tooLong')
  const builder = new DiagnosisBuilder()
  const { rows, documents, lines } = splitEtcdctlOutput(withoutLogSymptoms(text))
  for (const row of rows) builder.row(row)
  const samples = lines.flatMap((line) => parseMetricSample(line) ?? [])
  for (const line of lines) if (parseMetricSample(line) === null) builder.line(line)
  for (const document of documents) builder.document(document)
  for (const member of membersFromMetrics(samples)) builder.member(member)
  if (samples.some(({ name, value }) => name === 'etcd_server_has_leader' && value === 0))
    builder.line('etcdserver: no leader (etcd_server_has_leader 0)')
  for (const line of logs === null ? [] : listErrorsToRepair(logs))
    if (!builder.knownErrors.some(({ id }) => id === matchKnownError(line))) builder.line(line)
  const { members, knownErrors } = builder
  const isTruncated = documents.length === 0 && /^\s*[[{]/m.test(text)
  if (members.length === 0 && knownErrors.length === 0) return err(isTruncated ? 'cut' : 'unknown')
  return ok({ members, knownErrors, loggedVersions: logs?.versions ?? [] })
}

const UNKNOWN: DiagnosedMember = {
  id: null,
  cluster: null,
  name: null,
  endpoint: null,
  peerUrls: [],
  clientUrls: [],
  responds: null,
  version: null,
  leads: null,
  learner: false,
  term: null,
  index: null,
  dbSize: null,
  quota: null,
}

/** Matches the client's retry warning for a member that does not respond. */
const RETRIES = /^retrying of unary invoker failed/

const HAS_ANSWERED = /Active Alarm|etcdserver: (?!no leader|request timed out|server stopped)/

class DiagnosisBuilder {
  members: readonly DiagnosedMember[] = []
  /** Distinct hashes, keyed by what was hashed: `revision 100`, plus the compact revision if reported. */
  private readonly hashes = new Map<string, Set<string>>()
  private readonly matched = new Map<KnownErrorId, { line: string; times: number }>()

  get knownErrors(): readonly KnownErrorMatch[] {
    for (const [hashed, hashes] of this.hashes) {
      const line = `${hashed}: hashes ${[...hashes].join(', ')}`
      if (hashes.size > 1) this.matched.set('corrupt', { line, times: hashes.size })
    }
    const clusters = new Set(this.members.flatMap(({ cluster }) => cluster ?? []))
    if (clusters.size > 1)
      this.matched.set('other-cluster', {
        line: `cluster_id ${[...clusters].join(', ')}`,
        times: 1,
      })
    return KNOWN_ERROR_IDS.flatMap((id) => {
      const matched = this.matched.get(id)
      if (matched === undefined) return []
      return [{ id, line: matched.line, times: matched.times }]
    })
  }

  row(row: EtcdctlRow): void {
    const text = (...names: readonly string[]): string | null =>
      names.map((name) => row.get(name)).find((value) => value !== undefined && value !== '') ?? null
    const learner = text('is learner', 'islearner') === 'true'
    const id = row.has('peerurl') ? text('id') : text('memberid', 'id')
    if (row.has('raft term') || row.has('raftindex')) {
      const leader = text('leader')
      const leads = text('is leader')
      this.member({
        id: normalizeId(id),
        cluster: text('clusterid'),
        endpoint: hostOf(text('endpoint')),
        responds: true,
        version: text('version'),
        leads: leads === null ? (leader === null ? null : leader === id) : leads === 'true',
        learner,
        term: parseCount(text('raft term', 'raftterm')),
        index: parseCount(text('raft index', 'raftindex')),
        dbSize: parseSize(text('db size', 'dbsize')),
        quota: parseSize(text('quota', 'dbsizequota')),
      })
      this.line(text('errors') ?? '')
    } else if (row.has('health')) {
      this.addHealth(text('endpoint'), text('health') === 'true', text('error') ?? '')
      this.line(text('error') ?? '')
    } else if (row.has('hash revision') || row.has('hashrevision')) {
      this.hash(text('endpoint'), text('hash'), text('hash revision', 'hashrevision'))
    } else if (row.has('peer addrs') || row.has('peerurl')) {
      this.addListedMember(
        normalizeId(id),
        text('name'),
        text('peer addrs', 'peerurl'),
        text('client addrs', 'clienturl'),
        learner,
      )
    }
  }

  /** Processes a JSON document: `-w json` output or a structured server log line. */
  document(document: Json): void {
    if (isList(document)) {
      for (const one of document) this.document(one)
      return
    }
    if (!isRecord(document)) return
    const { Endpoint: endpoint, Status: status, members, msg, health } = document
    if (isRecord(status)) this.status(asString(endpoint), status)
    else if (isRecord(document.HashKV)) {
      const { hash, hash_revision: revision, compact_revision: compacted } = document.HashKV
      this.hash(
        asString(endpoint),
        scalarToString(hash),
        revision === undefined ? null : scalarToString(revision),
        parseCount(scalarToString(compacted)),
      )
    } else if (isList(members)) {
      for (const member of members.filter(isRecord)) {
        const urls = (name: string): string => {
          const list = member[name]
          return isList(list) ? list.map(scalarToString).join(',') : ''
        }
        const clients = urls('clientURLs') || urls('clientURLS')
        const id = normalizeId(scalarToString(member.ID))
        this.addListedMember(id, asString(member.name), urls('peerURLs'), clients, member.isLearner === true)
      }
    } else if (typeof health === 'boolean') {
      this.addHealth(asString(document.endpoint), health, asString(document.error) ?? '')
      this.line(asString(document.error) ?? '')
    } else if (health === 'false' && typeof document.reason === 'string') {
      // A response from `/health`.
      this.line(document.reason)
    } else if (typeof msg === 'string') {
      const more = [document.error, document.reason].filter((one) => typeof one === 'string')
      if (!RETRIES.test(msg) || this.members.length === 0) this.line([msg, ...more].join(': '))
    } else if (document.raftTerm !== undefined && isRecord(document.header)) {
      this.status(asString(endpoint), document)
    } else {
      // Reports from other tools may contain etcd responses at any depth.
      const outerEndpoint = asString(endpoint) ?? asString(document.endpoint)
      for (const part of Object.values(document))
        this.document(isRecord(part) && outerEndpoint !== null ? { Endpoint: outerEndpoint, ...part } : part)
    }
  }

  line(line: string): void {
    const cells = line.split(', ')
    const [first = '', second = '', third = ''] = cells
    if (isHex(second) && /^\d+\.\d+\.\d+/.test(third)) return this.statusLine(cells)
    if (isHex(first) && /^(un)?started$/.test(second)) {
      const [, , name = '', peers = '', clients = '', learner] = cells
      return this.addListedMember(first, name === '' ? null : name, peers, clients, learner === 'true')
    }
    const hash = /^(\S+:\d+), (\d+), (\d+)$/.exec(line)
    if (hash !== null) return this.hash(hash[1] ?? '', hash[2] ?? '', hash[3] ?? '')
    const health = /^(\S+) is (un)?healthy: /.exec(line)
    const failed = /^Failed to get the (?:status|hash) of endpoint (\S+)/.exec(line)
    const endpoint = (health ?? failed)?.[1]
    if (endpoint !== undefined) {
      this.addHealth(endpoint, health !== null && health[2] === undefined, line)
      // An unresponsive endpoint is already recorded on the member, so do not also report it as an error.
      if (!HAS_ANSWERED.test(line)) return
    }
    const id = matchKnownError(line)
    if (id === null) return
    const matched = this.matched.get(id)
    if (matched === undefined) this.matched.set(id, { line: line.slice(0, MAX_LINE_LENGTH), times: 1 })
    else matched.times++
  }

  /** Records a health check. A member that reports an alarm or rejects the request still counts as responding. */
  private addHealth(endpoint: string | null, isHealthy: boolean, error: string): void {
    const learner = error.includes('not supported for learner')
    this.member({ endpoint: hostOf(endpoint), responds: isHealthy || HAS_ANSWERED.test(error), learner })
  }

  /**
   * Records a hash for comparison with others at the same revision and compact revision. Up to 3.5, etcd does not
   * report the revision.
   */
  private hash(
    endpoint: string | null,
    hash: string | null,
    revision: string | null,
    compacted: number | null = null,
  ): void {
    this.member({ endpoint: hostOf(endpoint), responds: true })
    if (hash === null || revision === null) return
    const hashed = `revision ${revision}${compacted ? `, compacted at ${compacted}` : ''}`
    this.hashes.set(hashed, (this.hashes.get(hashed) ?? new Set()).add(hash))
  }

  /** Parses a comma-separated `endpoint status` line. From 3.6 on it has six more columns. */
  private statusLine(cells: readonly string[]): void {
    const isLong = cells.length > 12
    const [endpoint = '', id = '', version = ''] = cells
    const [size = '', quota = null] = isLong ? [cells[4], cells[7]] : [cells[3]]
    const [leads, learner, term = '', index = '', , errors = ''] = cells.slice(isLong ? 8 : 4)
    this.member({
      id,
      endpoint: hostOf(endpoint),
      responds: true,
      version,
      leads: leads === 'true',
      learner: learner === 'true',
      term: parseCount(term),
      index: parseCount(index),
      dbSize: parseSize(size),
      quota: parseSize(quota),
    })
    this.line(errors)
  }

  private status(endpoint: string | null, status: { readonly [name: string]: Json }): void {
    const header = isRecord(status.header) ? status.header : {}
    const id = scalarToString(header.member_id)
    this.member({
      id: normalizeId(id),
      cluster: scalarToString(header.cluster_id) || null,
      endpoint: hostOf(endpoint),
      responds: true,
      version: asString(status.version),
      leads: scalarToString(status.leader) === id,
      learner: status.isLearner === true,
      term: parseCount(scalarToString(status.raftTerm)),
      index: parseCount(scalarToString(status.raftIndex)),
      dbSize: parseCount(scalarToString(status.dbSize)),
      quota: parseCount(scalarToString(status.dbSizeQuota)),
    })
    if (isList(status.errors)) for (const error of status.errors) this.line(asString(error) ?? '')
  }

  private addListedMember(
    id: string | null,
    name: string | null,
    peers: string | null,
    clients: string | null,
    learner: boolean,
  ): void {
    const peerUrls = splitUrls(peers)
    const clientUrls = splitUrls(clients)
    // A member that has never started has no name yet.
    this.member({ id, name, peerUrls, clientUrls, learner, ...(name === null ? { responds: false } : {}) })
  }

  /** Merges new information into the member with the same ID or endpoint, or adds a new member. */
  member(update: Partial<DiagnosedMember>): void {
    const isSameMember = (one: DiagnosedMember): boolean =>
      (update.id != null && update.id === one.id) ||
      (update.endpoint != null &&
        (update.endpoint === one.endpoint ||
          one.clientUrls.some((url) => hostOf(url) === update.endpoint))) ||
      (update.clientUrls ?? []).some((url) => one.endpoint !== null && hostOf(url) === one.endpoint)
    const known = this.members.find(isSameMember)
    const knownFields = Object.fromEntries(Object.entries(update).filter(([, value]) => value !== null))
    if (known === undefined) this.members = [...this.members, { ...UNKNOWN, ...knownFields }]
    else {
      const learner = known.learner || update.learner === true
      this.members = this.members.map((one) => (one === known ? { ...one, ...knownFields, learner } : one))
    }
  }
}

function isRecord(value: Json | undefined): value is { readonly [name: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function isList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value)
}

function asString(value: Json | undefined): string | null {
  return typeof value === 'string' ? value : null
}

/** Returns a JSON string or number as text, or '' for any other value. */
function scalarToString(value: Json | undefined): string {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'bigint' ? `${value}` : ''
}

function isHex(text: string): boolean {
  return /^[\da-f]{6,16}$/.test(text)
}

/** Normalizes a member ID to hex. IDs are decimal in the JSON and fields formats, and hex elsewhere. */
function normalizeId(id: string | null): string | null {
  if (id === null || id === '') return null
  if (/^\d{17,20}$/.test(id)) return BigInt(id).toString(16)
  return /^[\da-f]{1,16}$/.test(id) ? id : null
}

function hostOf(endpoint: string | null): string | null {
  return endpoint === null ? null : endpoint.replace(/^\w+:\/\//, '').replace(/\/$/, '')
}

function splitUrls(text: string | null): readonly string[] {
  return (text ?? '').split(/,\s*/).filter((url) => url !== '')
}

function parseCount(text: string | null): number | null {
  return text !== null && /^\d{1,15}$/.test(text) ? Number(text) : null
}

const UNITS: Readonly<Record<string, number>> = { B: 1, kB: 1e3, MB: 1e6, GB: 1e9, TB: 1e12 }

/** Parses a size such as `25 kB`, or a plain number, into bytes. */
function parseSize(text: string | null): number | null {
  const [, size = '', unit = 'B'] = /^([\d.]+)(?: ([kMGT]?B))?$/.exec(text ?? '') ?? []
  return size === '' ? null : Number(size) * (UNITS[unit] ?? 1)
}
