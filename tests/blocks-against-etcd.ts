import { spawn, spawnSync, type ChildProcess } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'

import { etcdBuilds } from '../scripts/etcd-builds.mjs'
import type { EtcdctlCase } from './support/etcdctl-transcript/etcdctl-case.ts'
import { normalise } from './support/etcdctl-transcript/etcdctl-normal.ts'
import { PageSession } from '../src/engine/docs/page-session.ts'
import type { BlockAnswer } from '../src/run/blocks.ts'
import { parseRelease } from '../src/run/releases/releases.ts'

/**
 * `npm run test:blocks -- [--release 3.6] [--orders 20]`: a page of 40 blocks is run in random orders, by our shell on our cluster and by bash on
 * three real servers of that release. They take the ports of etcd's Procfile. Ends with `N passed, N failed`.
 */

const post = (path: string, body: string): string =>
  `curl -s http://localhost:2379/v3/${path} -X POST -d ${body}`
/** A line that ends with `&` stays open until the page has been run. */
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

const { values } = parseArgs({
  options: { release: { type: 'string', default: '3.6' }, orders: { type: 'string', default: '20' } },
})
const build = (etcdBuilds() as { release: string; version: string; dir: string }[]).find(
  (one) => one.release === values.release,
)
if (build === undefined)
  throw new Error(
    `There is no real etcd ${values.release} on this machine: ETCD_BUILDS names the folder of builds.`,
  )
const env = { PATH: `${build.dir}:${process.env.PATH ?? ''}` }
const release = parseRelease(build.version)
if (!release.ok) throw new Error(release.error)
let [passed, failed] = [0, 0]
for (let seed = 1; seed <= Number(values.orders); seed++) {
  const order = shuffled(seed)
  const real = await byRealServers(order)
  const session = new PageSession(
    PAGE.map((lines) => ({ text: lines.join('\n'), runs: true, before: null })),
    release.value,
  )
  let answers: readonly BlockAnswer[] = []
  for (const block of order) answers = session.act({ does: 'run', block })
  for (const { block, lines } of answers) {
    const differences = (PAGE[block] ?? []).flatMap((line, i) => {
      const of = (to: string): string =>
        lines[i]?.pieces.map((one) => (one.to === to && 'text' in one ? one.text : '')).join('') ?? ''
      const [want, got] = [
        normal(line, real[block]?.[i]),
        normal(line, { stdout: of('out'), stderr: of('err') }),
      ]
      return want === got ? [] : [`order ${seed}: ${line}\n  real: ${want}\n  ours: ${got}`]
    })
    if (differences.length === 0) passed++
    else failed++
    for (const difference of differences) console.log(difference)
  }
}
console.log(`etcd ${release.value}: ${passed} passed, ${failed} failed`)
process.exitCode = failed > 0 ? 1 : 0

function shuffled(seed: number): readonly number[] {
  let state = seed * 7919
  const next = (): number => (state = (state * 48_271) % 2_147_483_647)
  return PAGE.map((_, block) => ({ block, place: next() }))
    .sort((a, b) => a.place - b.place)
    .map(({ block }) => block)
}

async function byRealServers(order: readonly number[]): Promise<readonly (readonly Output[])[]> {
  const cwd = mkdtempSync(join(tmpdir(), 'etcdscope-blocks-'))
  const cluster = [1, 2, 3].map((n) => `infra${n}=http://127.0.0.1:${n}2380`).join()
  const running: ChildProcess[] = [1, 2, 3].map((n) => {
    const [client, peer] = [`http://127.0.0.1:${n === 1 ? '' : n}2379`, `http://127.0.0.1:${n}2380`]
    const urls = `--listen-client-urls ${client} --advertise-client-urls ${client} --listen-peer-urls ${peer} --initial-advertise-peer-urls ${peer}`
    return spawn(
      'etcd',
      `--name infra${n} ${urls} --initial-cluster-token etcd-cluster-1 --initial-cluster ${cluster}`.split(
        ' ',
      ),
      { cwd, env, stdio: 'ignore' },
    )
  })
  const bash = (line: string) => spawnSync('bash', ['--norc', '-c', line], { cwd, env, encoding: 'utf8' })
  const outputs: Output[][] = PAGE.map(() => [])
  try {
    // A page's cluster has settled; a real one tells older versions of cluster and storage for its first seconds.
    const isUp =
      'etcdctl endpoint health --cluster && ! curl -s localhost:22379/version | grep -E "not_decided|unknown|3.0.0|storage...3.5"'
    for (let tries = 0; bash(isUp).status !== 0; tries++) {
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
          spawn('bash', ['--norc', '-c', `exec ${line.slice(0, -1)}`], { cwd, env }),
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
    await Promise.all(ended)
    rmSync(cwd, { recursive: true })
  }
}

/** Without what differs between two real runs: the ids of leases, the time that is left of one, and blanks that the gateway throws in. */
function normal(line: string, { stdout, stderr }: Output = { stdout: '', stderr: '' }): string {
  let text = stdout.replace(
    /(?<=lease )[0-9a-f]{16}|(?<="TTL":")(?:5\d\d|600)(?=", ?"grantedTTL)|(?<="lease":"?)\d{15,}/g,
    '0',
  )
  if (line.includes('/v3/')) text = text.replace(/, +"/g, ',"').replace(/, +\{/g, ',{')
  // Its log lines are what is looked at there.
  if (line.includes('2>&1')) return JSON.stringify(text)
  const said = normalise(
    { argv: line.split(/\s+/), exit: 0 } as unknown as EtcdctlCase,
    { stdout: text, stderr, exit: 0 },
    {},
  )
  return JSON.stringify([said.stdout, said.stderr])
}
