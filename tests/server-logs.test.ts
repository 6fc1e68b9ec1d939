import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { describe, expect, test, vi } from 'vitest'

import type { ServerLogReport } from '../src/model/server-logs/log-report.ts'
import { ServerLogReader } from '../src/model/server-logs/server-log-reader.ts'
import { withoutLogSymptoms } from '../src/model/server-logs/without-log-symptoms.ts'
import { inspectCommand } from '../src/node/cli/inspect.ts'
import { inspectTextCommand } from '../src/node/cli/inspect-text.ts'
import { describeLogReport } from '../src/web/i18n/describe-log-report.ts'
import { serverLogTexts as en } from '../src/web/i18n/en/server-logs.ts'
import { serverLogTexts as zh } from '../src/web/i18n/zh/server-logs.ts'

const ROOT = fileURLToPath(new URL('fixtures/server-logs', import.meta.url))
const casesIn = (folder: string): string[] =>
  readdirSync(join(ROOT, folder)).filter((name) => !name.endsWith('.md'))
const readText = (...path: string[]): string => readFileSync(join(ROOT, ...path), 'utf8')
const logPaths = (name: string): string[] =>
  [1, 2, 3].map((n) => join(ROOT, 'incidents', name, `m${n}.log.gz`))
const logsOf = (name: string): string[] =>
  logPaths(name).map((path) => gunzipSync(readFileSync(path)).toString())

interface Diagnosis {
  readonly cause: string
  readonly summary: string
  readonly evidence: readonly { readonly file: string; readonly line: number }[]
  readonly terms: readonly { readonly term: number; readonly leader: string }[]
}

function inspect(paths: readonly string[], json: boolean): { code: number; output: string } {
  let output = ''
  const write = (text: string): void => void (output += text)
  const code = inspectTextCommand(paths, json, { out: write, err: write })
  return { code, output }
}

const diagnose = (paths: readonly string[]): Diagnosis =>
  (JSON.parse(inspect(paths, true).output) as { diagnosis: Diagnosis }).diagnosis

function read(...chunks: readonly string[]): ServerLogReport {
  const reader = new ServerLogReader()
  for (const chunk of chunks) reader.push(chunk)
  const report = reader.finish()
  if (report === null) throw new Error('no server log')
  return report
}

test.each(casesIn('excerpts'))('diagnoses the excerpt %s', (name) => {
  const expected = JSON.parse(readText('excerpts', name, 'expected.json')) as Diagnosis & {
    must_not_say: string[]
  }
  const paths = [join(ROOT, 'excerpts', name, 'input.log')]
  const { cause, terms, evidence } = diagnose(paths)
  expect({ cause, terms }).toEqual({ cause: expected.cause, terms: expected.terms })
  expect(evidence).not.toEqual([])

  const text = readText('excerpts', name, 'input.log')
  const report = read(text)
  expect(read(...text.split(/(?<=,)/))).toEqual(report)
  // The output may quote the log, so only our own words count.
  const said = inspect(paths, false)
    .output.replace(/^ {2}.*$/gm, '')
    .toLowerCase()
  expect(expected.must_not_say.filter((claim) => said.includes(claim.toLowerCase()))).toEqual([])
  for (const [lang, texts] of Object.entries({ en, zh })) {
    const { story, summary } = describeLogReport(report, texts)
    expect(summary).not.toMatch(/null|undefined/)
    if (story !== null) expect(readText('../../../guide', lang, `${story}.md`)).not.toBe('')
  }
})

/** The leaders of terms 2 and up. */
const LEADERS: Readonly<Record<string, readonly string[]>> = {
  a_leader_killed: ['m1', 'm2'],
  b_leader_frozen: ['m2', 'm3'],
  c_slow_disk: ['m1'],
  d_cut_off: ['m3'],
  f_no_space: ['m3'],
  g_too_fast: ['m2', 'm1'],
  h_two_gone: ['m1', 'm3'],
}

const WRAPPERS: Readonly<Record<string, (line: string, n: number) => string>> = {
  journald: (line, n) => `Dec 18 06:00:00 host-${n} etcd[1]: ${line}\r\n`,
  compose: (line, n) => `\u001B[36metcd-${n}  |\u001B[0m ${line}\n`,
  escaped: (line) => `${JSON.stringify({ log: `${line}\n`, stream: 'stderr' })}\n`,
  'escaped twice': (line) => `${JSON.stringify({ message: JSON.stringify({ log: line }) })}\n`,
  glued: (line) => line,
  console: (line) => {
    const { level, ts, caller, msg, ...fields } = JSON.parse(line) as Record<string, string>
    return `${[ts, level, caller, msg, JSON.stringify(fields)].join('\t')}\n`
  },
}

describe.each(casesIn('incidents'))('the incident %s', (name) => {
  const truth = JSON.parse(readText('incidents', name, 'truth.json')) as {
    cause: string
    members: Record<string, string>
  }
  // etcd 3.7 logged nothing at all when its quota filled.
  const cause = name === 'f_no_space' ? 'unknown' : truth.cause
  const terms = LEADERS[name]?.map((leader, i) => ({ term: i + 2, leader: truth.members[leader] }))

  test('gets its cause, terms and leaders from gzipped files', () => {
    expect(diagnose(logPaths(name))).toMatchObject({ cause, terms })
  })

  test.each(Object.entries(WRAPPERS))('gets the same from one paste: %s', (_, wrap) => {
    const lines = logsOf(name).flatMap((log, n) =>
      log
        .split('\n')
        .filter((line) => line.startsWith('{'))
        .map((line) => wrap(line, n)),
    )
    expect(read(...lines)).toMatchObject({ diagnosis: { cause }, terms })
  })

  test('is still reported the morning after', () => {
    const routine =
      '{"level":"info","ts":"2026-12-19T09:00:00Z","caller":"mvcc/index.go:194","msg":"compact tree index"}\n'
    expect(read(...logsOf(name).map((log) => log + routine)).diagnosis.cause).toBe(cause)
  })
})

test('an election ends the time without a leader, whatever the time zones', () => {
  const report = read(
    '2026-03-01T10:00:00.000Z host etcd[1]: raft.node: 1a lost leader 2b at term 8\n',
    '2026-03-01T18:00:02.000+0800 host etcd[1]: raft.node: 1a elected leader 3c at term 9\n',
  )
  expect(report).toMatchObject({
    diagnosis: { cause: 'unknown' },
    terms: [{ from: Date.UTC(2026, 2, 1, 10, 0, 2), to: null }],
  })
})

/** Each line is the second at which it was logged, the member that logged it, and its message. */
const SHORT_LOGS: Readonly<Record<string, readonly string[]>> = {
  'log-lost': ['01 a1 tocommit(23) is out of range [lastIndex(0)]. Was the raft log corrupted?'],
  'other-cluster': ['01 a1 request cluster ID mismatch (got 1f want 2e)'],
  'disruptive-member': [
    '01 a1 a1 [term: 2] received a MsgAppResp message with higher term from b2 [term: 40]',
  ],
  upgrade: [
    '01 a1 starting server... [version: 3.3.27, cluster version: 3.3]',
    '20 a1 received terminated signal, shutting down...',
    '22 a1 starting server... [version: 3.4.9, cluster version: 3.3]',
  ],
  'link-cut': ['01 a1 peer b2 became inactive', '01 b2 peer a1 became inactive', '02 c3 saved snapshot'],
}

test.each(Object.entries(SHORT_LOGS))('finds %s in interleaved logs of the old format', (cause, lines) => {
  const names = ['a1', 'b2', 'c3'].map((id) => `00 ${id} restarting member ${id} in cluster 1f`)
  const wrap = (line: string): string =>
    line.replace(/^(\d+) (\w+) (.*)/, '$2 | 2024-02-13 10:00:$1.000000 I | etcdserver: $3\n')
  expect(read(...[...names, ...lines].map(wrap)).diagnosis.cause).toBe(cause)
})

test('a key that looks like an error is not a cause', () => {
  const line =
    '2024-02-13 11:50:37.707581 W | etcdserver: read-only range request "key:x509: no space left on device" took too long (1s) to execute'
  expect(read(line).diagnosis.cause).toBe('none')
})

/** Returns a line in etcd's JSON format, logged `seconds` into the log. */
const zap = (seconds: number, msg: string, fields: object = {}): string =>
  `${JSON.stringify({ level: 'warn', ts: 1.7e9 + seconds, caller: 'etcdserver/server.go:1', msg, ...fields })}\n`
const startAt = (seconds: number): string =>
  zap(seconds, 'starting etcd server', { 'local-member-id': 'a1' }) +
  zap(seconds + 1, 'raft.node: a1 elected leader b2 at term 2') +
  zap(seconds + 1, 'published local member to cluster through raft')
const DAY = 86_400
const OUTAGE = [0, 2, 4].map((s) => zap(DAY + s, 'a1 is starting a new election at term 2')).join('')
const BAD_CERTIFICATE = { error: 'remote error: tls: bad certificate' }
const DAMAGE = zap(60, 'failed to read WAL', { level: 'fatal', error: 'walpb: crc mismatch' })
const slowRequest = (took: string): string => zap(60, 'apply request took too long', { took })
const ELECTION = zap(DAY, 'a1 is starting a new election at term 9')
const IGNORED = zap(
  DAY - 3,
  'a1 [logterm: 2, index: 9, vote: a1] ignored MsgVote from c3 [logterm: 2, index: 7]',
)
const HIGHER_TERM = zap(DAY, 'a1 [term: 2] received a MsgAppResp message with higher term from c3 [term: 4]')

test.each([
  ['one slow request', 'none', slowRequest('1.2s')],
  ['a few short slow requests', 'none', slowRequest('150ms').repeat(3)],
  ['a burst of slow requests', 'unknown', slowRequest('150ms').repeat(10)],
  ['two requests of seconds', 'unknown', slowRequest('1.2s').repeat(2)],
  ['one very slow request', 'unknown', slowRequest('2.5s')],
  ['several requests of almost a second', 'unknown', slowRequest('900ms').repeat(5)],
  [
    'no file descriptors left',
    'unknown',
    zap(60, 'setting up serving from embedded etcd failed.', {
      level: 'error',
      error: 'accept4: too many open files',
    }),
  ],
  ['a slow request of unknown length', 'unknown', zap(60, 'apply request took too long')],
  ['clock drift', 'unknown', zap(60, 'prober found high clock drift')],
  ['an unfamiliar error', 'unknown', zap(60, 'something new', { level: 'error' })],
  ['an unfamiliar failure', 'unknown', zap(60, 'failed to do something new')],
  ['no default route', 'none', zap(60, 'failed to detect default host')],
  ['a watcher that left', 'none', zap(60, 'failed to receive watch request from gRPC stream')],
  [
    'a client’s timeout',
    'unknown',
    zap(60, 'retrying of unary invoker failed', { error: 'code = DeadlineExceeded' }),
  ],
  ['a Go crash', 'unknown', 'fatal error: fault\n'],
  [
    'another program’s panic in the journal',
    'none',
    'host etcd[1]: saved snapshot\nhost app[2]: panic: oops\n',
  ],
  ['an OOM kill', 'process-died', 'host kernel: Out of memory: Killed process 7 (etcd) total-vm:9kB\n'],
  [
    'a kill that systemd saw',
    'process-died',
    'systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL\n',
  ],
  [
    'a failed health check',
    'quota-full',
    zap(60, 'serving /health false due to an alarm', { alarm: 'alarm:NOSPACE' }),
  ],
  [
    'a commit index beyond the WAL',
    'files-damaged',
    zap(60, 'a1 state.commit 9 is out of range [0, 0]', { level: 'panic' }),
  ],
  [
    'only the end of a defragmentation',
    'defragmenting',
    zap(60, 'finished defragmenting directory', { took: '8s' }),
  ],
  ['one unfinished election', 'unknown', ELECTION],
  [
    'one election after a time without a leader',
    'no-quorum',
    zap(DAY - 2, 'serving /health false; no leader') + ELECTION,
  ],
  [
    'one election after many failed ones',
    'no-quorum',
    zap(DAY, 'a1 [logterm: 2, index: 9] sent MsgVote request to b2 at term 9'),
  ],
  ['a small jump in term', 'unknown', HIGHER_TERM],
  ['a small jump in term after ignored votes', 'disruptive-member', IGNORED + HIGHER_TERM],
  ['one rejected client', 'none', zap(60, 'rejected connection', BAD_CERTIFICATE)],
  ['one rejected peer', 'none', zap(60, 'rejected connection on peer endpoint', BAD_CERTIFICATE)],
  ['repeated rejections', 'certificates', zap(60, 'rejected connection', BAD_CERTIFICATE).repeat(2)],
  ['another program’s panic', 'none', 'app-1  | panic: invalid database url\n'],
  ['bbolt’s panic', 'files-damaged', 'panic: invalid database\n'],
  ['a skipped snapshot file', 'none', 'host etcd[1]: corrupted snapshot file 1.snap: crc mismatch\n'],
  ['a key about quotas', 'none', zap(60, 'request "database space exceeded" took too long (1s) to execute')],
  ['a shutdown without a signal', 'none', zap(60, 'closed etcd server') + startAt(70)],
  [
    'a leadership transfer',
    'none',
    zap(DAY, 'a1 [term 2] received MsgTimeoutNow from b2') +
      zap(DAY, 'raft.node: a1 lost leader b2 at term 3') +
      zap(DAY, 'raft.node: a1 elected leader a1 at term 3'),
  ],
  ['an old alarm, then an outage', 'no-quorum', zap(60, 'alarm raised', { alarm: 'NOSPACE' }) + OUTAGE],
  ['repaired damage, then an outage', 'no-quorum', DAMAGE + startAt(600) + OUTAGE],
  ['unrepaired damage, then an outage', 'files-damaged', DAMAGE + OUTAGE],
  [
    'an old stall, then a panic',
    'unknown',
    zap(3, 'slow fdatasync', { took: '1.1s' }) + zap(DAY, 'failed to apply', { level: 'panic' }),
  ],
])('a healthy log with %s has the cause %s', (_, cause, lines) => {
  expect(read(startAt(0), lines).diagnosis.cause).toBe(cause)
})

test.each([
  ['slow-disk', 'slow fdatasync took 2s'],
  [
    'slow-disk',
    '2024-02-13 10:00:00.000000 [logger.go:1] W | wal: sync duration of 2s, expected less than 1s',
  ],
  ['certificates', 'W | rafthttp: health check for peer b2 could not connect: x509: certificate has expired'],
  ['stopped-from-outside', '{"severity":"info","message":"received signal; shutting down"}'],
  ['disk-full', 'save: write /data/member/wal/0.wal: no space left on device'],
])('finds %s in a line whose header was rewritten', (cause, line) => {
  expect(read(line).diagnosis.cause).toBe(cause)
})

test('a client’s log is not a server log', () => {
  expect(() =>
    read(zap(1, 'retrying of unary invoker failed', { caller: 'v3/retry.go:1', error: 'DeadlineExceeded' })),
  ).toThrow('no server log')
})

test('the errors in an application’s log are still explained', () => {
  const line = '{"level":"error","msg":"failed to save","error":"etcdserver: request is too large"}\n'
  expect(withoutLogSymptoms(line + line)).toBe(line + line)
})

/** Returns the length of the longest text that any regular expression is run on. */
function longestRegexInput(run: () => unknown): number {
  const exec = vi.spyOn(RegExp.prototype, 'exec')
  try {
    run()
    return exec.mock.calls.reduce((longest, [text]) => Math.max(longest, text.length), 0)
  } finally {
    exec.mockRestore()
  }
}

test('patterns see only the head of a huge line, because some take quadratic time', () => {
  const padding = 'x'.repeat(300_000)
  const lines = [
    zap(1, `peer ${padding} x509: too late to count`),
    `host etcd[1]: peer ${padding} x509: too late to count\n`,
  ]
  for (const line of lines) {
    expect(read(line).diagnosis.cause).toBe('none')
    expect(longestRegexInput(() => read(line))).toBeLessThanOrEqual(65_536)
    expect(longestRegexInput(() => withoutLogSymptoms(line))).toBe(8192)
  }
  const cutOff = (length: number): string => `host etcd[1]: peer ${'x'.repeat(length)} x509: expired`
  expect([8000, 8200].map((length) => read(cutOff(length)).diagnosis.cause)).toEqual(['certificates', 'none'])
})

/** Runs the command line on a file with the given content. */
function inspectFile(content: string | Uint8Array): { code: number; output: string; path: string } {
  const dir = mkdtempSync(join(tmpdir(), 'etcdscope-'))
  const path = join(dir, 'input')
  writeFileSync(path, content)
  let output = ''
  const write = (text: string): void => void (output += text)
  const code = inspectCommand(
    { positional: [], flags: new Map([['text', [path]]]) },
    { out: write, err: write },
  )
  rmSync(dir, { recursive: true })
  return { code, output, path }
}

test('binary garbage gets one sentence', () => {
  const { path, ...result } = inspectFile(Uint8Array.from({ length: 9000 }, (_, i) => (i * 7919) % 251))
  expect(result).toEqual({ code: 1, output: `etcdscope: ${path} is not a text file.\n` })
})

test('a file cannot send escape sequences to the terminal', () => {
  const { output } = inspectFile('Error: etcdserver: no leader \u001B]52;c;aGk=\u0007')
  expect(output).toContain(String.raw`no leader \u001b]52;c;aGk=\u0007`)
})

test('an absurd duration is still reported', () => {
  const line = zap(60, 'leader failed to send out heartbeat on time', { took: '9999999999999h' })
  expect(inspectFile(line).code).toBe(0)
})

test('a log too long to be kept whole gets its repair steps, and a short one counts its error once', () => {
  const panic = zap(DAY, 'tocommit(9) is out of range [lastIndex(0)]', { level: 'panic' })
  expect(inspectFile(zap(60, 'compact tree index').repeat(30_000) + panic).output).toContain('member remove')
  expect(inspectFile(startAt(0) + panic).output).not.toContain('2 times')
})

test('advice mentions only the known bugs of the release in the log', () => {
  const outputFor = (error: string, ...versions: string[]): string =>
    inspectFile(
      versions.map((version) => zap(1, 'starting an etcd server', { 'etcd-version': version })).join('') +
        zap(2, 'failed to start', { level: 'fatal', error }),
    ).output
  const corrupt = 'etcdserver: corrupt cluster'
  expect(outputFor(corrupt, '3.5.2')).toContain('#13766')
  expect(outputFor(corrupt, '3.5.37')).not.toContain('#13766')
  // The damage may date from before an upgrade.
  expect(outputFor(corrupt, '3.5.2', '3.5.37')).toContain('#13766')
  const torn = 'wal: max entry size limit exceeded, recBytes: 634'
  expect(outputFor(torn, '3.5.5')).toMatch(/Known bug in 3\.5\.\d+ to 3\.5\.\d+ \(/)
  expect(outputFor(torn, '3.5.37')).toContain('Start a fixed patch release')
})

test('only the panic of 3.7’s known bug is said to leave the data intact', () => {
  const outputFor = (reason: string): string =>
    inspectFile(`panic: unmarshal should never fail (proto: ${reason})`).output
  expect(outputFor('cannot parse invalid wire-format data')).toContain('intact')
  expect(outputFor('wrong wireType = 2 for field Index')).not.toContain('intact')
})

test('an outage is blamed on stopped peers only if their own logs prove it', () => {
  const blamesPeers = (paths: readonly string[]): boolean =>
    diagnose(paths).summary.includes('peers were down')
  expect(casesIn('incidents').filter((name) => blamesPeers(logPaths(name)))).toEqual(['h_two_gone'])
  expect(blamesPeers(logPaths('h_two_gone').slice(2))).toBe(false)
})

test('a torn WAL record is named in the first sentence, and other damage is not called torn', () => {
  const failure = (error: string): string =>
    describeLogReport(read(zap(60, 'discovery failed', { level: 'fatal', error })), en).summary
  expect(failure('wal: max entry size limit exceeded, recBytes: 3045')).toContain('torn')
  expect(failure('wal: crc mismatch')).toContain('damaged')
})

test('a process that systemd kills because it shuts down slowly was stopped, not lost', () => {
  const { diagnosis } = read(
    'Feb 13 10:00:00 host etcd[7]: received signal; shutting down\n',
    'Feb 13 10:01:30 host systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL\n',
  )
  expect(diagnosis.cause).toBe('stopped-from-outside')
})

test('of several hasty stops, the one that left two members out the longest is reported', () => {
  const { summary, details } = describeLogReport(read(...logsOf('g_too_fast')), en)
  expect(summary).toContain('06:15:50 UTC, m2 was stopped before m3 was back')
  expect(details).toContain('for 1.2 s')
})

test.each(['2026-01-01T10:00:00Z myapp: ', 'Jan  1 10:00:00 host myapp[7]: ', 'app-1  | '])(
  'the shutdown of another program is not etcd’s: %s',
  (prefix) => {
    expect(read(startAt(0), `${prefix}received signal; shutting down\n`).diagnosis.cause).toBe('none')
  },
)

test.each([
  'failed to apply request: etcdserver: no space',
  'database space quota exceeded',
  'message exceeded backend quota; raising alarm',
  'alarm NOSPACE raised',
])('a full quota gets its repair steps, whichever line shows it: %s', (message) => {
  expect(inspectFile(startAt(0) + zap(60, message)).output).toContain('etcdctl alarm disarm')
})
