import { err, ok, type Result } from '../../../base/result.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import type { ClientPutRequest, ClientRequest } from '../../../model/input/client-request.ts'
import type { Name } from '../../../model/name.ts'
import type { PlanObstacle } from '../../../model/steps/plan.ts'
import type { StepCaption } from '../../../model/steps/captions.ts'
import type { DemoId } from '../../../model/steps/demos.ts'
import { NOT_FOUND, type PlanResult, type Rehearsal, recordEvents, type DemoScript } from '../rehearsal.ts'
import { contactFor } from '../contact.ts'
import { call, obstacleOf } from '../writes.ts'
import { endSetup, followWrite, insideMember, playHold, QUIET_MICROS } from './inside.ts'
import { shareAfter, shareWhenSettled } from '../../../playback/motions.ts'

const [KEY, OTHER_KEY] = ['city', 'pet']
const put = (key: string, value: string): ClientPutRequest => ({ verb: 'put', key, value })
/** Four revisions fit on a phone. The second belongs to another key, so that a read there has to look back. */
const HISTORY = [put(KEY, 'paris'), put(OTHER_KEY, 'owl'), put(KEY, 'delhi'), put(KEY, 'seoul')] as const
/** These values take about five pages of the db. */
const LARGE_VALUES = { count: 12, bytes: 1200 }

/** The points within a hold at which the steps end. */
const SHARES = {
  stored: shareAfter('revisions', 'applied', ['open', 'arrive', 'tick', 'store']),
  lineMoved: shareAfter('revisions', 'read-served', ['read']),
  answered: shareWhenSettled('revisions', 'read-served'),
  swept: shareAfter('revisions', 'rows-compacted', ['sweep']),
  fallen: shareAfter('revisions', 'rows-compacted', ['sweep', 'fall']),
  closed: shareWhenSettled('revisions', 'rows-compacted'),
  deleted: shareAfter('db', 'rows-compacted', ['sweep']),
  freed: shareWhenSettled('db', 'db-committed'),
  replaced: shareAfter('db', 'defragmented', ['rebuild', 'replace']),
}
/** Real milliseconds in which a write gets its revision, its row reaches the db file, and a compaction's pages are freed. */
const [WRITE_MS, COMMIT_MS, FREE_MS] = [2600, 800, 3400]

/** Real milliseconds in which a read travels from its client to its revision. */
const ASKING_MS = 2200

/** The close-up has a client of its own, and the messages between the members would distract from it. */
const REVISIONS = { focus: 'revisions', messages: [] } as const

export const REVISION_DEMOS: Readonly<Record<DemoId<'revisions'>, DemoScript>> = {
  'revision-history': {
    parts: ['current-revision', 'key'],
    attempt: insideMember({ ...REVISIONS, key: KEY }, showHistory),
    whatIf: insideMember({ ...REVISIONS, key: KEY }, showRecreation),
  },
  'read-the-past': {
    parts: ['current-revision'],
    attempt: insideMember(REVISIONS, showPastRead),
    whatIf: insideMember(REVISIONS, showCompactedRead),
  },
  compaction: {
    parts: ['db-file'],
    attempt: insideMember(REVISIONS, showCompaction),
    whatIf: insideMember({ focus: 'db' }, showDefragmentation),
  },
}

/** Makes room for a demo's writes in advance. Old revisions that scrolled away for them would look evicted. */
function reserveColumns(rehearsal: Rehearsal, first: number, count: number): void {
  rehearsal.view &&= { ...rehearsal.view, upcomingRevisions: { first, last: first + count - 1 } }
}

/** Plays each write as a step, whose caption states its revision. Returns the obstacle if one fails. */
function playWrites(
  rehearsal: Rehearsal,
  member: Name,
  writes: readonly (readonly [ClientRequest, (revision: number) => StepCaption])[],
): PlanObstacle | null {
  for (const [i, [request, caption]] of writes.entries()) {
    const write = followWrite(rehearsal, member, request)
    if (!write.ok) return write.error
    reserveColumns(rehearsal, write.value.applied.revision - i, writes.length)
    playHold(rehearsal, write.value.applied, SHARES.stored, WRITE_MS)
    rehearsal.wait(QUIET_MICROS)
    rehearsal.play(COMMIT_MS)
    rehearsal.endStep(caption(write.value.applied.revision))
  }
  return null
}

function showHistory(rehearsal: Rehearsal, member: Name): PlanResult {
  const [first, other, second] = HISTORY
  const find = recordEvents(rehearsal, member)
  const obstacle = playWrites(rehearsal, member, [
    [first, (revision) => ({ kind: 'history-put', key: KEY, value: first.value, revision })],
    [other, (revision) => ({ kind: 'history-other-key', key: OTHER_KEY, revision })],
    [second, (revision) => ({ kind: 'history-put-again', key: KEY, old: first.value, revision })],
  ])
  if (obstacle !== null) return err(obstacle)
  const applied = find('applied', ({ change }) => change?.key === KEY)
  const read = applied && readAt(rehearsal, member, applied.revision)
  if (read?.outcome !== 'found') return NOT_FOUND
  playHold(rehearsal, read, SHARES.answered)
  rehearsal.endStep({ kind: 'history-read', key: KEY, value: first.value, revision: read.found })
  rehearsal.endStep({ kind: 'history-rule', key: KEY }, applied)
  rehearsal.whatIf = { kind: 'history-what-if', key: KEY }
  return ok(rehearsal)
}

function showRecreation(rehearsal: Rehearsal, member: Name): PlanResult {
  const [first, , second] = HISTORY
  const obstacle = playWrites(rehearsal, member, [
    [first, (revision) => ({ kind: 'history-put', key: KEY, value: first.value, revision })],
    [{ verb: 'del', key: KEY }, (revision) => ({ kind: 'history-delete', key: KEY, revision })],
    [second, (revision) => ({ kind: 'history-recreate', key: KEY, revision })],
  ])
  if (obstacle !== null) return err(obstacle)
  rehearsal.endStep({ kind: 'history-delete-rule', old: first.value })
  return ok(rehearsal)
}

/** Writes `HISTORY` as a set-up, and returns its revisions. */
function setUpHistory(
  rehearsal: Rehearsal,
  member: Name,
  caption: StepCaption,
): Result<readonly number[], PlanObstacle> {
  const revisions: number[] = []
  for (const request of HISTORY) {
    const write = followWrite(rehearsal, member, request)
    if (!write.ok) return write
    revisions.push(write.value.applied.revision)
    rehearsal.wait(QUIET_MICROS)
  }
  reserveColumns(rehearsal, revisions[0] ?? 0, revisions.length)
  endSetup(rehearsal, caption)
  return ok(revisions)
}

function readAt(
  rehearsal: Rehearsal,
  member: Name,
  revision: number,
): TraceEventOf<'read-served'> | undefined {
  const find = recordEvents(rehearsal, member)
  rehearsal.call({ verb: 'get', key: KEY, revision, serializable: true }, member, rehearsal.electionMicros)
  return find('read-served', ({ key }) => key === KEY)
}

/** Compacts at a revision, and returns the event in which `member` deletes the rows. */
function compactAt(
  rehearsal: Rehearsal,
  member: Name,
  revision: number,
): TraceEventOf<'rows-compacted'> | undefined {
  const find = recordEvents(rehearsal, member)
  const findDeletion = () => find('rows-compacted', (event) => event.revision === revision)
  call(rehearsal, member, { verb: 'compaction', revision, physical: false })
  rehearsal.waitUntil(() => findDeletion() !== undefined, rehearsal.electionMicros)
  rehearsal.wait(QUIET_MICROS)
  return findDeletion()
}

function showPastRead(rehearsal: Rehearsal, member: Name): PlanResult {
  const history = setUpHistory(rehearsal, member, { kind: 'read-setup', key: KEY })
  if (!history.ok) return history
  const [written, revision = 0] = history.value
  const read = readAt(rehearsal, member, revision)
  if (read?.outcome !== 'found' || read.found !== written) return NOT_FOUND
  playHold(rehearsal, read, SHARES.lineMoved, ASKING_MS)
  rehearsal.endStep({ kind: 'read-cause', key: KEY, revision })
  playHold(rehearsal, read, SHARES.answered)
  rehearsal.endStep({ kind: 'read-effect', found: read.found })
  rehearsal.endStep({ kind: 'read-rule', key: KEY, value: HISTORY[0].value, revision }, read)
  rehearsal.whatIf = { kind: 'read-what-if' }
  return ok(rehearsal)
}

function showCompactedRead(rehearsal: Rehearsal, member: Name): PlanResult {
  const history = setUpHistory(rehearsal, member, { kind: 'read-setup', key: KEY })
  if (!history.ok) return history
  const [, revision = 0, compacted = 0] = history.value
  const deletion = compactAt(rehearsal, member, compacted)
  const read = readAt(rehearsal, member, revision)
  if (deletion === undefined || read?.outcome !== 'compacted') return NOT_FOUND
  playHold(rehearsal, deletion, SHARES.closed)
  rehearsal.endStep({ kind: 'read-compact', revision: compacted, old: HISTORY[0].value })
  playHold(rehearsal, read, SHARES.answered)
  rehearsal.endStep({ kind: 'read-cause', key: KEY, revision })
  rehearsal.endStep({ kind: 'read-compacted-rule', revision: compacted }, read)
  return ok(rehearsal)
}

function showCompaction(rehearsal: Rehearsal, member: Name): PlanResult {
  const history = setUpHistory(rehearsal, member, { kind: 'compaction-setup' })
  if (!history.ok) return history
  const revision = history.value.at(-1) ?? 0
  const deletion = compactAt(rehearsal, member, revision)
  if (deletion === undefined) return NOT_FOUND
  playHold(rehearsal, deletion, SHARES.swept)
  rehearsal.endStep({ kind: 'compaction-cause', revision })
  playHold(rehearsal, deletion, SHARES.fallen)
  rehearsal.endStep({ kind: 'compaction-effect', revision })
  rehearsal.endStep({ kind: 'compaction-rule' }, deletion)
  rehearsal.whatIf = { kind: 'compaction-what-if' }
  return ok(rehearsal)
}

/** Grows the db with large values of one key, compacts them away, and defragments the file. */
function showDefragmentation(rehearsal: Rehearsal, member: Name): PlanResult {
  const contact = contactFor(rehearsal, member) ?? member
  // The writes go together, so that the file grows in one backend commit.
  for (let i = 0; i < LARGE_VALUES.count; i++)
    rehearsal.send(put(KEY, 'x'.repeat(LARGE_VALUES.bytes)), contact)
  rehearsal.wait(QUIET_MICROS)
  const last = followWrite(rehearsal, member, HISTORY[0])
  if (!last.ok) return last
  rehearsal.wait(QUIET_MICROS)
  endSetup(rehearsal, { kind: 'defrag-setup' })
  const find = recordEvents(rehearsal, member)
  const deletion = compactAt(rehearsal, member, last.value.applied.revision)
  const commit = deletion && find('db-committed', ({ at }) => at >= deletion.at)
  if (deletion === undefined || commit === undefined) return NOT_FOUND
  const request = rehearsal.call({ verb: 'defragment' }, member, rehearsal.electionMicros)
  if (request?.state !== 'ok') return err(obstacleOf(request))
  const done = find('defragmented', ({ stage }) => stage === 'done')
  if (done === undefined || done.after >= done.before) return NOT_FOUND
  playHold(rehearsal, deletion, SHARES.deleted)
  playHold(rehearsal, commit, SHARES.freed, FREE_MS)
  rehearsal.endStep({ kind: 'defrag-compact' })
  playHold(rehearsal, done, SHARES.replaced)
  rehearsal.endStep({ kind: 'defrag-copy', member })
  rehearsal.endStep({ kind: 'defrag-rule', before: done.before, after: done.after }, done)
  return ok(rehearsal)
}
