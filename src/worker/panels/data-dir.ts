import { zipSync } from 'fflate'

import { realEtcdBootCommand, dataDirFiles } from '../../sim/cluster/data-dir.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { DataDirExportView } from '../../model/panels/disk.ts'
import { formatSimTime } from '../../model/position-text.ts'

/**
 * Fixed modification time, the earliest that ZIP supports, so that identical runs produce identical archives in any
 * time zone.
 */
const ZIP_MTIME = '1980-01-01T00:00:00'

/** Zips the members' data dirs, one directory each, with the same files that `etcdscope export` writes. */
export function buildDataDirDownload(sim: Simulation, members: readonly SimMember[]): DataDirExportView {
  const alone = members.length === 1 && sim.members.length > 1
  const [only] = members
  const stem = alone && only !== undefined ? only.name : 'cluster'
  const entries = members.flatMap((member) =>
    dataDirFiles(member).map(({ path, bytes }) => [`${member.name}/${path}`, bytes] as const),
  )
  return {
    zip: zipSync(Object.fromEntries(entries), { level: 6, mtime: ZIP_MTIME }),
    name: `etcd-${stem}-${formatSimTime(sim.pos.at)}.zip`,
    commands: members.map((member) => realEtcdBootCommand(sim, member, alone)),
  }
}
