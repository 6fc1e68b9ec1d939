/** Language-independent helpers for the caption templates in the language folders. */
import type { TraceEventOf } from '../../model/events/trace.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import { formatRequestForDisplay } from '../../model/input/command-text.ts'
import type { SimInputOfKind } from '../../model/input/input.ts'
import type { Name } from '../../model/name.ts'
import type { BrandedCaptionData } from '../text-part.ts'

/** Error text of a request canceled with Ctrl-C. It gets no caption, because the user action already has one. */
export const INTERRUPTED_ERROR_TEXT = 'Error: interrupted'

/** Formats a client request in etcdctl syntax, such as `put a 1`, but without a member's ID or peer URLs. */
export function formatClientCommand(what: ClientRequest): string {
  const command = formatRequestForDisplay(what).replace(/ --peer-urls=\S*/, '')
  // The flag would push the revision out of a shortened command, and an old revision is the same on every member.
  if (what.verb === 'get' && (what.revision ?? 0) > 0) return command.replace(' --consistency=s', '')
  return what.verb.startsWith('member-') && 'id' in what ? command.replace(` ${what.id}`, '') : command
}

export function pathBaseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/** Parses a WAL segment's path: its sequence number, its first index in decimal and in hex, and its name without padding. */
export function parseSegmentPath(path: string): Readonly<Record<'seq' | 'index' | 'hex' | 'name', string>> {
  const [seq = 0, index = 0] = pathBaseName(path)
    .split('-')
    .map((field) => Number.parseInt(field, 16))
  const hex = index.toString(16)
  return { seq: String(seq), index: String(index), hex: `0x${hex}`, name: `…${seq.toString(16)}-…${hex}.wal` }
}

/** Returns the term of each truncated entry, or just the event's old term if the entry details are no longer known. */
export function truncatedEntryTerms({
  entries,
  oldTerm,
}: BrandedCaptionData<TraceEventOf<'truncated'>>): readonly BrandedCaptionData<number>[] {
  return entries.length === 0 ? [oldTerm] : entries.map((one) => one.term)
}

/** Returns whether an fsync latency exceeds the 10 ms that etcd's documentation recommends. */
export const isSlowFsync = ({ micros }: BrandedCaptionData<SimInputOfKind<'slow-disk'>>): boolean =>
  micros > 10_000

/** Names of the etcdutl commands that write to a db file. */
export const ETCDUTL_COMMANDS = { open: 'hashkv', defragment: 'defrag' } as const

/** Formats partition sides compactly: `12 | 345` for n1 to n5. Longer names are kept in full: `n12 n13 | n14`. */
export function abbreviatePartitionSides(groups: readonly (readonly Name[])[]): string {
  const isShort = (name: Name): boolean => /^n\d$/.test(name)
  return groups
    .map((group) => (group.every(isShort) ? group.map((name) => name.slice(1)).join('') : group.join(' ')))
    .join(' | ')
}
