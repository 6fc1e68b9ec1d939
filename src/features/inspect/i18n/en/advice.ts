import type { KnownBugsNote } from '../../model/advice.ts'
import type { RemedyId } from '../../model/remedies.ts'
import { formatList, pluralize } from '../../../../web/i18n/en/phrases.ts'

const steps: Readonly<Record<RemedyId, string>> = {
  'known-cause': 'A bug in etcd may be the cause. Upgrading prevents a repeat, but does not repair the data.',
  'compare-hashes':
    'Compare the members’ hashes at the same revision to find the outlier. If all agree, the alarm was false, as happens up to 3.4.27 and 3.5.9: just disarm it.',
  'free-disk': 'If the disk is full, free up space, but delete nothing in the data directory.',
  'start-others':
    'Start the members that are down, if their disks still exist. This loses nothing, so stop here if it works.',
  'copy-data-dir':
    'Before you change a member, stop it and copy its data directory to a disk with enough room. Leave the others running. If stopping it would cost the cluster its majority, save a snapshot from a healthy member first.',
  'save-snapshot':
    'Back up first: save a snapshot. If a member is already stopped, copy its data directory too.',
  'start-fixed-release':
    'Start a fixed patch release on the same data directory. No acknowledged write is lost, even in a single-member cluster.',
  'snapshot-on-3.6':
    'Only if you must run 3.7.0 to 3.7.3: start 3.6 with this flag and write one key, on each member in turn. Then upgrade without the flag.',
  'raise-quota':
    'To keep all history, restart each member in turn with a higher --quota-backend-bytes, and skip the compaction.',
  defragment: 'Defragment. A single-member cluster is unavailable meanwhile.',
  compact:
    'Compact to the current revision, which discards all history, then defragment. A member serves no requests while it defragments, so a single-member cluster is unavailable.',
  disarm: 'Once the db is below its quota, disarm the alarm.',
  'resync-member':
    'Only if there are two voting members and one is intact: keep that one running. The other cannot be removed while it is down, and need not be. Stop it, wait until the intact one reports no leader, and start it on an empty data directory with --initial-cluster-state=existing and both members in --initial-cluster.',
  'replace-member':
    'Only if the other members are healthy and form a majority without it: remove this member, add it back, and start it on an empty data directory with --initial-cluster-state=existing.',
  rejoin:
    'If the other members form a healthy majority, add this one as a new member. Start it on an empty data directory with --initial-cluster-state=existing.',
  'force-new-cluster':
    'Only if a majority is permanently lost: stop all members, and start the intact one with the newest log as a new cluster. Writes that it never received are lost. Then remove the flag, and add the other members back one at a time.',
  'restore-db':
    'If it is the only member, or no member is intact, do not remove it. Rebuild the cluster from its db, if that is newer than your backup. Writes that had not reached the db are lost.',
  'restore-backup':
    'As a last resort, if it is the only member or no member is intact, restore your newest backup into a new directory. Later writes are lost.',
  'restore-file': 'Restore it into a new directory. Writes made after the backup are lost.',
}

/** Texts for the steps of advice. They load with the Inspect panel. */
export const texts = {
  steps,
  bugs: ({ issues, affected, fixed }: KnownBugsNote): string => {
    const ranges = affected.map(([first, last]) => (first === last ? first : `${first} to ${last}`))
    const numbers = issues.length === 0 ? '' : ` (${issues.map((issue) => `#${issue}`).join(', ')})`
    const fix = fixed.length === 0 ? '' : `, fixed in ${formatList(fixed)}`
    return `${pluralize(Math.max(1, issues.length), 'Known bug', 'Known bugs')} in ${formatList(ranges)}${numbers}${fix}.`
  },
  hazard: (p: { step: string; bugs: string }): string =>
    `${p.step} Use the newest patch release for this step. ${p.bugs}`,
  withBugs: (p: { step: string; bugs: string }): string => `${p.step} ${p.bugs}`,
}

export type AdviceTexts = typeof texts
