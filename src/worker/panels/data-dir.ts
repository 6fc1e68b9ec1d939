import { zipSync } from 'fflate'

import { bootCommand, dataDirFiles } from '../../sim/cluster/data-dir.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { DataDirView } from '../../model/protocol/view/disk.ts'
import { printMicros } from '../../model/position-text.ts'

/** Zips know no earlier time; a fixed one, in whichever zone, keeps equal runs equal files. */
const WRITTEN = '1980-01-01T00:00:00'

/** The same files as `etcdscope export` writes, a directory a member. */
export function dataDirView(sim: Simulation, members: readonly SimMember[]): DataDirView {
  const alone = members.length === 1 && sim.members.length > 1
  const [only] = members
  const stem = alone && only !== undefined ? only.name : 'cluster'
  const entries = members.flatMap((member) =>
    dataDirFiles(member).map(({ path, bytes }) => [`${member.name}/${path}`, bytes] as const),
  )
  return {
    zip: zipSync(Object.fromEntries(entries), { level: 6, mtime: WRITTEN }),
    name: `etcd-${stem}-${printMicros(sim.pos.at)}.zip`,
    commands: members.map((member) => bootCommand(sim, member, alone)),
  }
}
