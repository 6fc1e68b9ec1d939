import { expect, it } from 'vitest'
import { defaultClusterConfig } from '../../model/recording/config.ts'
import { parseLabScriptHeader } from '../../story/script/script-header.ts'
import { parseLabScript } from '../../story/script/lab-script.ts'
import { DEFAULT_RELEASE, MINOR_VERSIONS, type ReleaseName } from '../../model/releases/releases.ts'
import { Simulation } from '../cluster/simulation.ts'
import { LabScriptRunner } from './lab-runner.ts'

function play(script: string, release: ReleaseName = DEFAULT_RELEASE) {
  const lines = parseLabScript(script)
  const opening = parseLabScriptHeader(script, defaultClusterConfig(3, release))
  if (!lines.ok || !opening.ok) throw new Error('invalid script')
  const sim = Simulation.create(1, opening.value.config)
  while ((sim.nextAt() ?? Infinity) === 0) sim.step()
  const results = new LabScriptRunner(sim).runScript(lines.value)
  const outputOf = (line: string): string => {
    const result = results.findLast(({ line: one }) => one.startsWith(line))
    return `${result?.stdout}${result?.stderr}`
  }
  return { sim, outputOf }
}

const BACKED_UP = `wait until leader
etcdctl put color red
etcdctl snapshot save backup.db
etcdctl put color blue
wait 1s
crash n1
crash n2
crash n3
`

it.each(MINOR_VERSIONS)(
  'restoring an etcd %s backup on every member creates one new cluster with the backup’s data',
  (release) => {
    const { sim, outputOf } = play(
      `${BACKED_UP}restore n1 from backup.db
restore n2 from backup.db
restore n3 from backup.db
start n1
start n2
start n3
wait until leader
etcdctl get color
etcdctl put size 4
wait 1s`,
      release,
    )
    expect(outputOf('etcdctl get')).toBe('color\nred\n')
    expect(sim.members.map(({ server }) => server?.kv.rev)).toEqual([3, 3, 3])
  },
)

it('a restore from a missing file reports it and leaves the disk unchanged', () => {
  const { sim, outputOf } = play(`${BACKED_UP}restore n1 from none.db\nrestart n1`)
  expect(outputOf('restore')).toBe('Error: open none.db: no such file or directory\n')
  expect(sim.member('n1').server?.kv.rev).toBeGreaterThan(1)
})

it('a survivor’s db can serve as a backup for a new cluster at other addresses', () => {
  const { outputOf } = play(`${BACKED_UP}wipe n2
etcdutl snapshot restore n1.etcd/member/snap/db --skip-hash-check --name n2 --initial-cluster n2=http://127.0.0.1:22380 --initial-advertise-peer-urls http://127.0.0.1:22380
etcdutl snapshot restore backup.db --name n1 --initial-cluster n1=http://127.0.0.1:2380 --initial-advertise-peer-urls http://127.0.0.1:2380
start n2
wait until leader
etcdctl member list
etcdctl get color`)
  expect(outputOf('etcdutl snapshot restore backup.db')).toBe(
    'Error: data-dir "n1.etcd" not empty or could not be read\n',
  )
  expect(outputOf('etcdctl member list').split('\n')).toHaveLength(2)
  expect(outputOf('etcdctl get')).toMatch(/^color\nblue\n$/)
})

it('a process uses the data dir it is given, and the previous one is kept', () => {
  const { outputOf } =
    play(`${BACKED_UP}etcdutl snapshot restore backup.db --data-dir yesterday --name n1 --initial-cluster n1=http://127.0.0.1:2380 --initial-advertise-peer-urls http://127.0.0.1:2380
etcd --name n1 --data-dir yesterday
wait until leader
etcdctl get color
stop n1
etcd --name n1 --data-dir n1.etcd --force-new-cluster
wait until leader
wait 200ms
as c2 etcdctl get color`)
  expect([outputOf('etcdctl get'), outputOf('as c2')]).toEqual(['color\nred\n', 'color\nblue\n'])
})

it('a data dir restored from a backup can replace a member’s own', () => {
  const { sim, outputOf } =
    play(`${BACKED_UP}etcdutl snapshot restore backup.db --data-dir n1r --name n1 --initial-cluster n1=http://127.0.0.1:2380 --initial-advertise-peer-urls http://127.0.0.1:2380
restore-dir n1 nowhere
restore-dir n1 n1r
restart n1
wait until leader
etcdctl get color`)
  expect(outputOf('restore-dir n1 nowhere')).toBe('there is no copy "nowhere"\n')
  expect(sim.dataDirCopies('n1')).toEqual(['n1r'])
  expect(outputOf('etcdctl get')).toBe('color\nred\n')
})

it('members started with different cluster tokens ignore each other', () => {
  const { sim, outputOf } = play(`set autoStart=false
etcd --name n1 --initial-cluster-token blue
etcd --name n2 --initial-cluster-token green
wait 5s
stop n2
etcd --name n2 --initial-cluster-token blue
wait 5s
etcdctl put color red`)
  expect(sim.leader()).toBe(null)
  expect(outputOf('etcdctl put')).toBe('Error: context deadline exceeded\n')
  const lines = sim.trace.since(0).flatMap((event) => (event.kind === 'log-line' ? [event.text] : []))
  expect(lines.some((text) => text === 'request cluster ID mismatch')).toBe(true)
})

it.each([
  [
    'n4=http://127.0.0.1:42380',
    'cannot fetch cluster info from peer urls: could not retrieve cluster information',
  ],
  ['n1=http://127.0.0.1:2380,n4=http://127.0.0.1:42380', 'member count is unequal'],
  [
    'n1=http://127.0.0.1:2380,n2=http://127.0.0.1:5,n3=http://127.0.0.1:32380,n4=http://127.0.0.1:42380',
    'PeerURLs: no match found for existing member (9e737febb6b99eee, [http://127.0.0.1:22380]), last resolver error',
  ],
])(
  'a new member started with %s fails with etcd’s error, and starts with the right flags',
  (initialCluster, message) => {
    const { sim, outputOf } = play(`wait until healthy
etcdctl member add n4 --peer-urls=http://127.0.0.1:42380
etcd --name n4 --initial-cluster ${initialCluster} --initial-cluster-state existing
start n4
wait 1s`)
    expect(outputOf('etcd --name')).toContain(message)
    expect(outputOf('start n4')).toMatch(
      /^etcd --name n4 --data-dir n4.etcd --initial-cluster \S+ --initial-cluster-state existing /,
    )
    expect(sim.member('n4').server?.lead).toBe(sim.leader()?.id)
  },
)

it.each<[ReleaseName, string]>([
  ['3.4', 'Error: data-dir "new.etcd" exists\n'],
  ['3.5', 'Error: data-dir "new.etcd" not empty or could not be read\n'],
])('a failed restore on etcd %s leaves its directory behind, which blocks the next one', (release, found) => {
  const restore = `${release === '3.4' ? 'etcdctl' : 'etcdutl'} snapshot restore n1.etcd/member/snap/db --data-dir new.etcd`
  const { outputOf } = play(`${BACKED_UP}${restore}\n${restore} --skip-hash-check`, release)
  expect(outputOf(restore)).toBe(found)
  expect(play(`${BACKED_UP}${restore}`, release).outputOf(restore)).toBe(
    'Error: snapshot missing hash but --skip-hash-check=false\n',
  )
})

const OTHERS = 'n2=http://127.0.0.1:22380,n3=http://127.0.0.1:32380'
const JOINS = '--initial-cluster-state existing --initial-advertise-peer-urls http://127.0.0.1:42380'

it('a member added under a duplicate name starts once --initial-cluster names each member uniquely', () => {
  const start = (first: string): string =>
    `etcd --name n1 --initial-cluster ${first}=http://127.0.0.1:2380,${OTHERS},n1=http://127.0.0.1:42380 ${JOINS}`
  const { sim, outputOf } = play(`wait until healthy
etcdctl member add n1 --peer-urls=http://127.0.0.1:42380
${start('n1')}
${start('old')}
wait 2s
etcdctl member list`)
  expect(outputOf('etcdctl member add')).toContain('n1=http://127.0.0.1:2380,n1=http://127.0.0.1:42380')
  expect(outputOf(start('n1'))).toContain(': member count is unequal\n')
  expect(outputOf('etcdctl member list').match(/started, n1, /g)).toHaveLength(2)
  expect(sim.members.map(({ name }) => name)).toEqual(['n1', 'n2', 'n3', 'n1-2'])
})

it('a member whose name is not in --initial-cluster exits and leaves a data dir behind', () => {
  const { outputOf } = play(`wait until healthy
etcdctl member add n4 --peer-urls=http://127.0.0.1:42380
etcdctl snapshot save backup.db
etcd --name four --data-dir n4.etcd --initial-cluster n1=http://127.0.0.1:2380,${OTHERS},n4=http://127.0.0.1:42380 ${JOINS}
etcdutl snapshot restore backup.db --data-dir n4.etcd`)
  expect(outputOf('etcd --name')).toContain(
    `n4: discovery failed: couldn't find local name "four" in the initial cluster configuration\n`,
  )
  expect(outputOf('etcdutl')).toBe('Error: data-dir "n4.etcd" not empty or could not be read\n')
})
