import { spawnSync, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'

import { DocsPageSession } from '../../worker/page-session.ts'
import type { CodeBlockResult } from '../../model/doc-blocks.ts'
import type { EtcdctlTestCase } from '../../../../../tests/support/etcdctl-transcript/etcdctl-case.ts'
import { normalizeEtcdctlOutput } from '../../../../../tests/support/etcdctl-transcript/normalize-output.ts'
import { caseCount } from '../../../../../tests/support/scale.ts'
import { FIRST_FUZZ_SEED } from '../../../../../tests/support/seeds.ts'
import { spawnTracked } from '../../../../../tests/conformance/child-processes.mjs'
import { installBinaryOrSkip, type ExternalBinary } from '../../../../../tests/conformance/install.ts'
import {
  realEtcdBinary,
  type InstalledEtcdBuild,
  CONFORMANCE_ETCD_RELEASES,
  systemBinary,
} from '../../../../../tests/conformance/programs.ts'
import { createEtcdEnv, startRealEtcdServer } from '../../../../../tests/conformance/real-server.mjs'
import { scratchDir } from '../../../../../tests/conformance/scratch.ts'

/**
 * Runs a page of 40 code blocks in random order, both in the simulated shell and in bash against three real servers.
 */

const post = (path: string, body: string): string =>
  `curl -s http://localhost:2379/v3/${path} -X POST -d ${body}`
/** The page's blocks, each a list of lines. A line that ends with `&` keeps running until the whole page has run. */
const PAGE: readonly (readonly string[])[] = [
  ['etcdctl put foo bar'],
  ['etcdctl put greeting "Hello, etcd"', "etcdctl put 'a key' it\\'s"],
  ['for i in 1 2 3; do etcdctl put web$i "value ${i}"; done'],
  ['etcdctl get foo'],
  ['etcdctl get --prefix web --limit=2'],
  ['etcdctl get foo -w=json'],
  ['etcdctl get --rev=3 --from-key a'],
  ['etcdctl get "" --prefix --keys-only | grep -v "^$" | head -n 3'],
  ['etcdctl del foo --prev-kv'],
  ['etcdctl del web --prefix'],
  ['export KEY=color', 'etcdctl put $KEY red'],
  ['etcdctl get ${KEY:-nothing} --print-value-only'],
  ['echo "from a pipe" | etcdctl put piped', 'etcdctl get piped --hex'],
  ['etcdctl watch foo &'],
  ['etcdctl watch --prefix web --prev-kv &'],
  ['etcdctl watch --rev=2 greeting &'],
  ["lease=`etcdctl lease grant 600 | cut -f2 -d' '`", 'etcdctl put --lease=$lease leased yes'],
  ['etcdctl lease timetolive --keys $lease'],
  ['etcdctl lease revoke $lease || echo "not revoked"', 'etcdctl get leased'],
  ['etcdctl txn <<EOF\nvalue("foo") = "bar"\n\nput result same\n\nput result other\nget foo\n\nEOF'],
  [
    `rev=$(etcdctl --endpoints=:2379 endpoint status --write-out="json" | egrep -o '"revision":[0-9]*' | egrep -o '[0-9].*')`,
    'etcdctl compact $rev',
  ],
  ['etcdctl defrag', 'etcdctl alarm list'],
  ['etcdctl --write-out=table \\\n  --endpoints=localhost:22379 member list'],
  ['etcdctl --cluster endpoint hashkv', 'etcdctl endpoint health --cluster'],
  ['ETCDCTL_API=3 ETCDCTL_ENDPOINTS=localhost:32379 etcdctl get greeting 2>&1 | cut -d, -f1,3-'],
  ['ETCDCTL_ENDPOINTS=localhost:2379 etcdctl --endpoints=localhost:2379 get foo 2>&1 | cut -d, -f1,3,4'],
  ['etcdctl snapshot save backup.db', 'etcdutl snapshot status backup.db -w table'],
  ['etcdctl role add reader', 'etcdctl role grant-permission reader read web --prefix'],
  ['etcdctl user add ann --no-password && etcdctl user grant-role ann reader', 'etcdctl user get ann'],
  [post('kv/put', `'{"key": "Zm9v", "value": "YmF6", "prev_kv": true}'`)],
  [
    post(
      'kv/range',
      `'{"key": "AA==", "range_end": "AA==", "limit": 2, "sort_order": "DESCEND", "keys_only": true}'`,
    ),
  ],
  [post('kv/deleterange', `'{"key": "d2Vi", "range_end": "d2Vj", "prevKv": true}'`)],
  [
    post(
      'kv/txn',
      `'{"compare":[{"target":"VERSION","key":"Zm9v","version":"0","result":"GREATER"}],"success":[{"requestRange":{"key":"Zm9v"}}],"failure":[{"requestPut":{"key":"Zm9v","value":"bmV3"}}]}'`,
    ),
  ],
  [`${post('watch', `'{"create_request": {"key":"Zm9v", "prev_kv": true}}'`)} -N &`],
  [post('lease/grant', `'{"TTL": 600, "ID": 7}'`), post('kv/put', `'{"key": "bA==", "lease": "7"}'`)],
  [post('lease/timetolive', `'{"ID": 7, "keys": true}'`), post('lease/keepalive', `'{"ID": 7}'`)],
  [post('lease/revoke', `'{"ID": 7}'`), post('kv/compaction', `'{"revision": 4}'`)],
  [
    post('auth/role/get', `'{"role": "reader"}'`),
    post('auth/user/list', "'{}'"),
    post('cluster/member/list', "'{}'"),
  ],
  [
    'curl -s http://localhost:22379/version',
    'curl -s localhost:2379/health',
    'curl -s "localhost:2379/livez?verbose"',
  ],
  ['curl -s localhost:2379/readyz', 'curl -s localhost:2379/metrics | grep etcd_server_has_leader'],
]

interface Output {
  stdout: string
  stderr: string
}

/** The members of etcd's Procfile, whose ports the documentation uses. */
const MEMBERS = [1, 2, 3].map((n) => ({
  name: `infra${n}`,
  client: `http://127.0.0.1:${n === 1 ? '' : n}2379`,
  peer: `http://127.0.0.1:${n}2380`,
}))

/** The blocks delete keys, so they must never reach an etcd that the user is running. */
const procfilePorts: ExternalBinary<void> = {
  name: "a port of etcd's Procfile",
  remedy: 'stop the server that listens on it',
  async get() {
    for (const url of MEMBERS.flatMap(({ client, peer }) => [client, peer])) {
      const server = createServer().listen(Number(new URL(url).port), '127.0.0.1')
      await once(server, 'listening')
      await once(server.close(), 'close')
    }
  },
}

const CASES = CONFORMANCE_ETCD_RELEASES.flatMap((release, index) =>
  Array.from(
    { length: caseCount(2) },
    (_, i) => [release, FIRST_FUZZ_SEED + i * CONFORMANCE_ETCD_RELEASES.length + index] as const,
  ),
)

// A real watch can lose the race with the next block, so a difference counts only if it occurs again.
test.for(CASES)(
  'real etcd %s prints the same output as the simulation for block order %i',
  { retry: 1 },
  async ([release, seed], context) => {
    const build = await installBinaryOrSkip(context, realEtcdBinary(release))
    for (const program of [systemBinary('bash'), systemBinary('curl'), procfilePorts])
      await installBinaryOrSkip(context, program)
    const order = shuffled(seed)
    const real = await runOnRealServers(build, scratchDir(context), order)
    const session = new DocsPageSession(
      PAGE.map((lines) => ({ text: lines.join('\n'), runnable: true, before: null })),
      release,
    )
    let results: readonly CodeBlockResult[] = []
    for (const block of order) results = session.act({ action: 'run', block })
    expect(results).toHaveLength(PAGE.length)
    const differences = results.flatMap(({ block, lines }) =>
      (PAGE[block] ?? []).flatMap((line, i) => {
        const of = (to: string): string =>
          lines[i]?.pieces.map((one) => (one.to === to && 'text' in one ? one.text : '')).join('') ?? ''
        const [want, got] = [
          normalizeOutput(line, real[block]?.[i]),
          normalizeOutput(line, { stdout: of('out'), stderr: of('err') }),
        ]
        return want === got ? [] : [`${line}\n  real: ${want}\n  ours: ${got}`]
      }),
    )
    expect(differences.join('\n')).toBe('')
  },
)

function shuffled(seed: number): readonly number[] {
  let state = seed * 7919
  const next = (): number => (state = (state * 48_271) % 2_147_483_647)
  return PAGE.map((_, block) => ({ block, place: next() }))
    .sort((a, b) => a.place - b.place)
    .map(({ block }) => block)
}

async function runOnRealServers(
  build: InstalledEtcdBuild,
  cwd: string,
  order: readonly number[],
): Promise<readonly (readonly Output[])[]> {
  const env = createEtcdEnv(build)
  const flags = [
    '--initial-cluster-token=etcd-cluster-1',
    `--initial-cluster=${MEMBERS.map(({ name, peer }) => `${name}=${peer}`).join()}`,
  ]
  const servers = MEMBERS.map((member) => startRealEtcdServer(build, cwd, member, flags))
  const running: ChildProcess[] = []
  const bash = (line: string) => spawnSync('bash', ['--norc', '-c', line], { cwd, env, encoding: 'utf8' })
  const outputs: Output[][] = PAGE.map(() => [])
  try {
    // Wait until the real cluster has settled like the simulated one: for its first seconds it reports older cluster
    // and storage versions.
    const isUp =
      'etcdctl endpoint health --cluster && ! curl -s localhost:22379/version | grep -E "not_decided|unknown|3.0.0|storage...3.5"'
    for (let tries = 0; bash(isUp).status !== 0; tries++) {
      for (const server of servers) server.assertRunning()
      if (tries === 60) throw new Error('The real servers did not start.')
      await sleep(500)
    }
    for (const block of order) {
      for (const line of PAGE[block] ?? []) {
        if (!line.endsWith('&')) {
          outputs[block]?.push(
            bash(`source variables 2>/dev/null\n${line}\ndeclare -p KEY lease rev >variables 2>/dev/null`),
          )
          continue
        }
        const [open, output] = [
          spawnTracked('bash', ['--norc', '-c', `exec ${line.slice(0, -1)}`], { cwd, env }),
          { stdout: '', stderr: '' },
        ]
        for (const stream of ['stdout', 'stderr'] as const)
          open[stream].on('data', (text) => (output[stream] += String(text)))
        running.unshift(open)
        outputs[block]?.push(output)
        await sleep(900)
      }
    }
    await sleep(400)
    return outputs.map((all) => all.map(({ stdout, stderr }) => ({ stdout, stderr })))
  } finally {
    const ended = running.map(
      (one) => new Promise((done) => (one.exitCode === null ? one.once('exit', done) : done(0))),
    )
    for (const one of running) one.kill('SIGKILL')
    await Promise.all([...ended, ...servers.map((server) => server.stop())])
  }
}

/**
 * Normalizes what differs between two real runs: lease ids, remaining TTLs, timestamps, and whitespace added by the
 * gateway.
 */
function normalizeOutput(line: string, { stdout, stderr }: Output = { stdout: '', stderr: '' }): string {
  let text = stdout.replace(
    /(?<=lease )[0-9a-f]{16}|(?<="TTL":")(?:5\d\d|600)(?=", ?"grantedTTL)|(?<="lease":"?)\d{15,}/g,
    '0',
  )
  if (line.includes('/v3/')) text = text.replace(/, +"/g, ',"').replace(/, +\{/g, ',{')
  // These commands exist to compare log lines, so keep them.
  if (line.includes('2>&1')) return JSON.stringify(text.replace(/^[\d-]{10} [\d:.]+/gm, 'TIME'))
  const normalized = normalizeEtcdctlOutput(
    { argv: line.split(/\s+/), exit: 0 } as unknown as EtcdctlTestCase,
    { stdout: text, stderr: stderr.replace(/^bash: line \d+: /gm, ''), exit: 0 },
    {},
  )
  return JSON.stringify([normalized.stdout, normalized.stderr])
}
