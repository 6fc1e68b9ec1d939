/** The captions of a disk fault. They say what it waits for, both on the click and for as long as it lasts. */
import type { DiskCondition, DiskFault } from '../../model/frames/disk-faults.ts'
import {
  b,
  memberTextPart as name,
  p,
  type RichTextPart,
  type StateClaimTemplate,
  type BrandedCaptionString,
} from '../text-part.ts'

type Template = (member: BrandedCaptionString) => readonly RichTextPart[]

export const DISK_FAULTS: Readonly<Record<DiskFault, Template>> = {
  wiped: (member) =>
    p`${b`${name(member)}’s data dir is empty.`} It has lost its log and its vote, which matters once it tries to rejoin.`,
  corrupt: (member) =>
    p`${b`A byte of ${name(member)}’s WAL is corrupted.`} etcd reads its WAL only at a restart, so nothing happens until then.`,
  tearing: (member) =>
    p`${b`${name(member)}’s next write will be torn.`} The power will fail when only half of it is on disk.`,
  full: (member) =>
    p`${b`${name(member)}’s disk is full.`} It goes on writing into its preallocated WAL segment, and exits when it needs more space.`,
  lying: (member) =>
    p`${b`${name(member)}’s fsync lies.`} It reports success and saves nothing, which goes unnoticed until a crash.`,
  torn: (member) =>
    p`${b`${name(member)}’s WAL ends in a torn record.`} It never acknowledged that write, so a restart can safely cut it off.`,
  slow: (member) =>
    p`${b`${name(member)}’s disk is slow.`} It must fsync each entry before it answers, so a write through it has to wait.`,
}

/** The faults that mean something else once their member is down. */
const WHILE_DOWN: Readonly<Partial<Record<DiskFault, Template>>> = {
  full: (member) =>
    p`${b`${name(member)} is down, and its disk is full.`} Its data is intact, but it needs space to keep running.`,
  lying: (member) =>
    p`${b`${name(member)} is down, and its fsync lies.`} It will restart without the entries that it only claimed to save.`,
}

const FAILURES: Readonly<Partial<Record<DiskFault, string>>> = {
  wiped: 'cannot rejoin without its data',
  corrupt: 'cannot start with a corrupted WAL',
}

export const diskCondition: StateClaimTemplate<DiskCondition> = (c) => {
  if (c.phase !== 'failed')
    return ((c.phase === 'down' && WHILE_DOWN[c.fault]) || DISK_FAULTS[c.fault])(c.member)
  const failure = (c.fault && FAILURES[c.fault]) ?? 'has stopped with a fatal error'
  return p`${b`${name(c.member)} ${failure}.`} A new member can take its place, and get the data from the leader.`
}
