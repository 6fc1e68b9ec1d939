import { isInVersionRange, MINOR_VERSIONS, type MinorVersion } from '../../src/model/releases/releases.ts'
import { peerUrlOf, startAt } from './random-address-story.mjs'

/** An operator procedure as a lab script that real servers can run too. docs/flags-and-procedures.md cites it by name. */
export interface Procedure {
  readonly name: string
  readonly members: number
  readonly script: string
  readonly releases: readonly MinorVersion[]
}

const NAMES = ['n1', 'n2', 'n3']
const each = (lines: (name: string) => string): string => NAMES.map(lines).join('\n')
const update = (name: string): string => `etcdctl member update $${name} --peer-urls=${peerUrlOf(name, 1)}`
const add = (name: string): string => `etcdctl member add ${name} --peer-urls=${peerUrlOf(name, 0)}`
const relaunch = (flags: string): string => `stop n1\netcd --name=n1 ${flags}\nwait until leader`
const restore = (tool: string): string =>
  `${tool} snapshot restore b.db --name=n1 --data-dir=new --initial-cluster=n1=${peerUrlOf('n1', 0)} --initial-advertise-peer-urls=${peerUrlOf('n1', 0)}`

function procedure(
  name: string,
  members: number,
  lines: string,
  since: MinorVersion = '3.4',
  until: MinorVersion = '3.7',
): Procedure {
  const start = members === 1 ? 'wait until leader' : 'wait until healthy\ntransfer n1\nwait 1s'
  return {
    name,
    members,
    script: `${start}\netcdctl put a 1\n${lines}\n`,
    releases: MINOR_VERSIONS.filter((release) => isInVersionRange({ since, until }, release)),
  }
}

const restoreSteps = (tool: string): string => `etcdctl snapshot save b.db
etcdctl put a 2
${restore(tool)}
${relaunch('--data-dir=new')}
etcdctl get a`

export const PROCEDURES: readonly Procedure[] = [
  procedure(
    'move-all',
    3,
    `${each((name) => `stop ${name}`)}
${each((name) => startAt(name, 1))}
wait 4s
etcdctl get a --command-timeout=2s`,
  ),
  procedure(
    'move-each',
    3,
    each((name) => `${update(name)}\nstop ${name}\n${startAt(name, 1)}\nwait until leader\netcdctl get a`),
  ),
  procedure(
    'move-without-update',
    3,
    `stop n2\n${startAt('n2', 1)}
stop n3\n${startAt('n3', 1)}
wait until healthy
etcdctl put a 2
${add('n4')}
${update('n2')}
${update('n3')}
wait until healthy
${add('n4')}`,
  ),
  procedure(
    'learner',
    3,
    `${add('n4')} --learner
${add('n5')} --learner
etcdctl member promote $n4
start n4
wait until healthy
etcdctl move-leader $n4
etcdctl member promote $n4
etcdctl move-leader $n2
wait until healthy
etcdctl member remove $n4
wait 4s
etcdctl get a`,
  ),
  procedure(
    'force-new-cluster',
    3,
    `crash n2\ncrash n3\nstop n1
etcd --name=n1 --force-new-cluster=true --strict-reconfig-check=false
etcdctl get a --command-timeout=20s
${add('n4')}
${add('n5')} --command-timeout=2s`,
  ),
  procedure(
    'quota',
    1,
    `${relaunch('--quota-backend-bytes=1')}
etcdctl put a 2
${relaunch('')}
etcdctl put a 3
etcdctl alarm disarm
etcdctl put a 4
etcdctl compact 3
etcdctl defrag
etcdctl get a --rev=2
etcdctl get a`,
  ),
  procedure(
    'limits',
    1,
    String.raw`${relaunch('--max-txn-ops=1 --max-request-bytes=256 --auto-compaction-mode=revision --auto-compaction-retention=100000')}
printf '\nput a 2\nput b 2\n\n\n' | etcdctl txn
etcdctl put a ${'v'.repeat(300)}
etcdctl put a 3
etcdctl get a --rev=2
${relaunch('--auto-compaction-mode=periodic --auto-compaction-retention=1s')}
wait 4s
etcdctl get a --rev=2`,
  ),
  procedure('restore', 1, restoreSteps('etcdctl'), '3.4', '3.4'),
  procedure('restore', 1, restoreSteps('etcdutl'), '3.5'),
]
