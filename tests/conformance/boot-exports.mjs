import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'

import { MINOR_VERSIONS } from '../../src/model/releases/releases.ts'
import { parseJsonWith64BitIds } from '../support/json-ids.ts'
import { describeServedState, startFromFiles } from '../support/real-files.ts'
import { runEtcdscopeCli } from './cli.ts'
import { readDataDirWithBothParsers, withDataFiles } from './independent-readers.mjs'
import { allocateLoopbackHost, clientPortOf } from './real-cluster.mjs'
import { retryEtcdctlUntilSuccess, runRealEtcdTool, startRealEtcdServer } from './real-server.mjs'

/**
 * Simulates one of `DATA_DIR_EXPORT_TEST_CASES` on the release of `build` and exports it. Real servers must boot from the export with
 * the same data as the simulation.
 */
export async function checkRealEtcdBootsExport(build, dir, test) {
  const { members, script, boot, flags = [], only = false, sets = [], joins = [], snapshots = false } = test
  const { asks = [] } = test
  const host = allocateLoopbackHost()
  const urls = Object.fromEntries(joins.map((name) => [name, memberAt(host, name).peer]))
  const scriptFile = join(dir, 'script')
  writeFileSync(scriptFile, typeof script === 'function' ? script(urls) : script)
  const recording = join(dir, 'recording.json')
  const settings = [`release=${build.version}`, ...sets].flatMap((set) => ['--set', set])
  await runEtcdscopeCli(
    'run',
    '--members',
    String(members),
    ...settings,
    '--until',
    '1s',
    '--save',
    recording,
    '--json',
  )
  // Rewrite the members' URLs to addresses that are free on this machine.
  const json = JSON.parse(readFileSync(recording, 'utf8'))
  for (const member of json.config.initialCluster) {
    const { peer, client } = memberAt(host, member.name)
    Object.assign(member, { peerURLs: [peer], clientURLs: [client] })
  }
  json.inputs = []
  writeFileSync(recording, JSON.stringify(json))
  if (typeof script === 'string' && script.includes('LEASE1'))
    await fillLeaseIds(recording, scriptFile, script)
  const out = join(dir, 'out')
  const exported = parse(
    await runEtcdscopeCli('export', recording, '--script', scriptFile, '--out', out, '--json'),
  )
  if (snapshots) {
    const { files } = exported.members.find(({ name }) => name === boot.at(-1))
    const has = (ending) => files.some(({ path }) => path.endsWith(ending))
    equal('it exports snapshots and a db', has('.snap') && has('/db'), true)
  }
  const want = restartInSimulator(build, out, boot, exported, flags.includes('--force-new-cluster'))
  for (const name of boot) {
    const { theirs, ours } = readDataDirWithBothParsers(join(out, name))
    equal(`waldump.py, boltdump.py and our parsers on ${name}`, ours, theirs)
  }
  await withServers(
    build,
    out,
    boot.map((name) => memberAt(host, name)),
    flags,
    async (etcdctl, endpoint) => {
      await compare(etcdctl, want, exported, only ? boot : null)
      if (asks.length > 0) await compareCommandOutput(build, endpoint, recording, script, asks, dir)
    },
  )
}

/**
 * Loads one of `DATA_DIR_IMPORT_TEST_CASES` into the simulation, writes to it and exports it. Each later release, up to that of
 * `build`, then starts from the previous export. Real servers must boot from the export with nothing lost.
 */
export async function checkDataDirRoundTrip(
  build,
  dir,
  { sample, boot, flags = /** @type {string[]} */ ([]) },
) {
  const archive = fileURLToPath(new URL(`../fixtures/datadir/${sample}.tar.gz`, import.meta.url))
  const served = JSON.parse(readFileSync(archive.replace('.tar.gz', '.expected.json'), 'utf8'))
  const host = allocateLoopbackHost()
  const members = boot.map((name, i) => ({ ...memberAt(host, `n${i + 1}`), name }))
  const script = [
    'wait until leader',
    'etcdctl put lab/a 1',
    'etcdctl del lab/a',
    'etcdctl put lab/b 2',
    // The ports in the samples may be taken on this machine.
    ...members.map(({ name, peer }) => `etcdctl member update $${name} --peer-urls=${peer}\nwait 3s`),
    'wait 3s\n',
  ]
  const scriptFile = join(dir, 'script')
  writeFileSync(scriptFile, script.join('\n'))
  let [out, exported] = [archive, null]
  for (const minor of MINOR_VERSIONS.slice(0, MINOR_VERSIONS.indexOf(build.release) + 1)) {
    const steps = out === archive ? [...flags, '--script', scriptFile] : ['--at', '15s']
    const source = ['--data-dir', out, '--release', minor]
    out = join(dir, minor)
    exported = parse(await runEtcdscopeCli('export', ...source, ...steps, '--out', out, '--json'))
  }
  const want = restartInSimulator(build, out, boot, exported, false)
  equal('the simulation wrote three revisions', want.revision, served.verdict.after_boot.revision + 3)
  await withServers(build, out, members, [], (etcdctl) => compare(etcdctl, want, exported, boot))
}

function memberAt(host, name) {
  return {
    name,
    client: `http://${host}:${clientPortOf(name)}`,
    peer: `http://${host}:${clientPortOf(name) + 1}`,
  }
}

/** Starts simulated members from the export, asserts that they have the data of the first run, and returns what they serve. */
function restartInSimulator(build, out, boot, exported, isAlone) {
  const want = withDataFiles(
    boot.map((name) => join(out, name)),
    (files) => describeServedState(startFromFiles(files, build.version, isAlone ? 0 : null)),
  )
  equal('the simulation starts from its export', want !== null, true)
  const held = exported.members.find(({ name }) => name === boot[0])
  if (held.revision !== null) equal('the two simulations: revision', want.revision, held.revision)
  if (held.hashkv !== null) equal('the two simulations: hashkv', want.hashkv, held.hashkv)
  return want
}

/** Boots `members` from their data directories in `dir`, and calls `check` for each with a function that runs etcdctl against it. */
async function withServers(build, dir, members, flags, check) {
  const servers = members.map((member) => startRealEtcdServer(build, dir, member, flags))
  try {
    for (const { client } of members)
      await check((...args) => retryEtcdctlUntilSuccess(build, servers, client, ...args), client)
  } finally {
    await Promise.all(servers.map((server) => server.stop()))
  }
}

/** Sends the same etcdctl commands to the simulation and to a real server, and compares their output. */
async function compareCommandOutput(build, endpoint, recording, script, asks, dir) {
  const lines = join(dir, 'asks')
  writeFileSync(lines, script + asks.map((line) => `etcdctl ${line}\n`).join(''))
  const { client } = parse(await runEtcdscopeCli('run', recording, '--script', lines, '--json'))
  for (const [i, line] of asks.entries()) {
    const ours = client.at(i - asks.length)
    const longTimeouts = ['--dial-timeout=20s', '--command-timeout=20s']
    const real = await runRealEtcdTool(build, [
      'etcdctl',
      `--endpoints=${endpoint}`,
      ...longTimeouts,
      ...line.split(' '),
    ])
    const withoutLog = (text) => text.replace(/^\{"level.*\n/gm, '').trim()
    if (real.exit === 0) equal(line, real.stdout, ours.stdout)
    else equal(line, withoutLog(real.stderr), withoutLog(ours.stderr))
  }
}

/** Replaces the `LEASEn` placeholders in the script with the lease ids that its first lines grant. */
async function fillLeaseIds(recording, scriptFile, script) {
  writeFileSync(scriptFile, script.slice(0, script.indexOf('printf')))
  const { client } = parse(await runEtcdscopeCli('run', recording, '--script', scriptFile, '--json'))
  const ids = client.flatMap(({ stdout }) => /^lease ([0-9a-f]+) granted/.exec(stdout)?.[1] ?? [])
  equal('leases that are granted', ids.length, 3)
  writeFileSync(
    scriptFile,
    script.replace(/LEASE(\d)/g, (_, n) => ids[n - 1]),
  )
}

async function compare(etcdctl, want, exported, onlyNames) {
  const kvs = parse(await etcdctl('get', '', '--from-key', '-w', 'json'))
  const text = (base64) => Buffer.from(base64 ?? '', 'base64').toString()
  equal('revision', kvs.header.revision, want.revision)
  const rows = (kvs.kvs ?? []).map((kv) => [
    text(kv.key),
    text(kv.value),
    kv.create_revision,
    kv.mod_revision,
    kv.version,
    BigInt(kv.lease ?? 0).toString(16),
  ])
  const wanted = want.keys.map((kv) => [
    kv.key,
    kv.value,
    kv.create_revision,
    kv.mod_revision,
    kv.version,
    kv.lease,
  ])
  equal('keys', JSON.stringify(rows), JSON.stringify(wanted))
  const [hash] = parse(await etcdctl('endpoint', 'hashkv', '-w', 'json'))
  equal('hashkv', hash.HashKV.hash, want.hashkv)
  await compareLeases(etcdctl, want, exported)
  const list = await etcdctl('member', 'list')
  const ids = list
    .trim()
    .split('\n')
    .map((line) => line.split(',')[0])
    .sort()
  const wantedIds = exported.members
    .filter(({ name }) => onlyNames === null || onlyNames.includes(name))
    .map(({ id }) => id)
  equal('members', ids.join(), wantedIds.sort().join())
}

/** Asserts that the real server has the same leases (with their TTLs and keys) and alarms as the simulation. */
async function compareLeases(etcdctl, want, exported) {
  const leaseList = await etcdctl('lease', 'list')
  const ids = leaseList
    .split('\n')
    .slice(1)
    .filter((line) => line !== '')
  const stripLeadingZeros = (id) => id.replace(/^0+/, '')
  equal('leases', ids.map(stripLeadingZeros).sort().join(), want.leases.map(stripLeadingZeros).sort().join())
  const held = exported.members.find(({ leases }) => leases !== null)?.leases ?? []
  for (const { id, ttl, keys } of held) {
    const lease = await etcdctl('lease', 'timetolive', id, '--keys', '-w', 'json')
    const { 'granted-ttl': granted, keys: attached } = JSON.parse(lease)
    const names = (attached ?? []).map((key) => Buffer.from(key, 'base64').toString())
    equal(`lease ${id}`, `${granted} ${names.sort().join()}`, `${ttl} ${[...keys].sort().join()}`)
  }
  const alarms = await etcdctl('alarm', 'list')
  const wanted = exported.members.find((member) => member.alarms !== null)?.alarms ?? []
  equal(
    'alarms',
    alarms
      .split('\n')
      .filter((line) => line !== '')
      .sort()
      .join(),
    [...wanted].sort().join(),
  )
}

/** @returns {any} */
function parse(json) {
  return parseJsonWith64BitIds(json)
}

function equal(what, got, wanted) {
  expect(got, what).toEqual(wanted)
}
