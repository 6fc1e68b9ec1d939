import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import { STORAGE_SETTINGS } from '../../model/recording/config.ts'
import type { Input } from '../../model/input/input.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { Rehearsal } from './rehearsal.ts'

/**
 * Makes the faults, the traffic and the storage limits what they are in `original`, at the current instant. This removes a
 * demo's own faults, and brings back those of the user that it had to repair. Data and membership stay as they are.
 */
export function restoreFaults(rehearsal: Rehearsal, original: Simulation): void {
  restoreLinks(rehearsal, original)
  const current = new Set(listSettings(rehearsal.sim).map((input) => JSON.stringify(input)))
  for (const input of listSettings(original)) if (!current.has(JSON.stringify(input))) rehearsal.act(input)
  for (const member of rehearsal.members) {
    const before = original.members.find(({ name }) => name === member.name)
    if (before === undefined || before.unstarted) continue
    for (const kind of STATUS_CHANGES[member.status][before.status])
      rehearsal.act({ kind, member: member.name })
  }
}

function restoreLinks(rehearsal: Rehearsal, { links: { groups, cuts } }: Simulation): void {
  const { sim } = rehearsal
  if (JSON.stringify(sim.links.groups) !== JSON.stringify(groups)) {
    rehearsal.act({ kind: 'heal' })
    // A partition must name every member, so those added since then join its largest group.
    const largest = groups?.toSorted((a, b) => b.length - a.length)[0]
    const added = rehearsal.members.map(({ name }) => name).filter((name) => !groups?.flat().includes(name))
    if (groups !== null)
      rehearsal.act({
        kind: 'partition',
        groups: groups.map((group) => (group === largest ? [...group, ...added] : group)),
      })
  }
  const isIn = (list: typeof cuts, { from, to }: (typeof cuts)[number]): boolean =>
    list.some((cut) => cut.from === from && cut.to === to)
  for (const cut of sim.links.cuts) if (!isIn(cuts, cut)) rehearsal.act({ kind: 'restore-link', ...cut })
  for (const cut of cuts) if (!isIn(sim.links.cuts, cut)) rehearsal.act({ kind: 'cut', ...cut })
}

type Status = SimMember['status']

/** The inputs that take a process from one status to another. */
const STATUS_CHANGES: Readonly<
  Record<Status, Record<Status, readonly ('crash' | 'restart' | 'pause' | 'resume')[]>>
> = {
  running: { running: [], paused: ['pause'], down: ['crash'] },
  paused: { running: ['resume'], paused: [], down: ['crash'] },
  down: { running: ['restart'], paused: ['restart', 'pause'], down: [] },
}

/** Returns, for everything that an input sets to a value, the input that sets its present value. */
function listSettings({ isTrafficOn, config, links, members, clients }: Simulation): readonly Input[] {
  const user = clients.find(({ name }) => name === USER_CLIENT_NAME)
  return [
    { kind: 'traffic', on: isTrafficOn },
    { kind: 'loss', permille: links.lossPermille },
    { kind: 'jitter', micros: links.jitterMicros },
    { kind: 'stall', client: USER_CLIENT_NAME, stalled: user?.deferredTasks != null },
    ...STORAGE_SETTINGS.map((setting): Input => ({ kind: 'limit', setting, value: config[setting] })),
    ...members.flatMap(({ name: member, disk, fsyncMicros, tickMicros }): readonly Input[] => [
      { kind: 'disk-full', member, full: disk.full },
      { kind: 'slow-disk', member, micros: fsyncMicros },
      { kind: 'clock', member, percent: Math.round((config.heartbeatMs * 100_000) / tickMicros) },
      ...members.map(({ name: to }): Input => ({
        kind: 'latency',
        from: member,
        to,
        micros: links.latencyMicros(member, to),
      })),
    ]),
  ]
}
