/** The line above the picture: a client's request and its response, or else a note on what is happening or selected. */
import { greatest } from 'd3'

import { isRevisionListed, type RevisionRow } from '../../../model/frames/revisions.ts'
import { boxCenter, boxPath, circlePath } from '../../graphics/geometry.ts'
import { presenceOf, findPhase } from '../../storage/choreography.ts'
import { elide } from '../../storage/piece-marks.ts'
import { shapeMark, textMark, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText, wrapText } from '../../graphics/text-width.ts'
import { findSelectedRow, formatWrite, type RevisionsPicture } from './picture.ts'
import { WORKLOAD_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { formatCommand, formatRequestState } from '../../shared/request-text.ts'
import { listEventProgress } from './tokens.ts'
import { RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'
import type { ClientRequestView } from '../../../model/frames/world.ts'
import type { DrawInputs } from '../../shared/draw-context.ts'

const PADDING = 10
/** How much wider bold text is than regular text. */
const BOLD_WIDTH = 1.05
/** A person around the origin, 24 units high. */
const PERSON = `${circlePath(5.5, 0, -6)}M-10 11a10 9 0 0 1 20 0Z`
/** The progress of a response's flight at which it has reached the note. */
const ARRIVED_AT = 0.85

interface Note {
  readonly title?: string
  /** Parts that are separated by `\n`. */
  readonly text: string
  /** A `request` has a client's command as its title, and the response as its text. */
  readonly kind?: 'request' | 'error'
}

/** Draws the note on one line, as large as fits, or else on several small ones. */
export function noteMarks(picture: RevisionsPicture): readonly Mark[] {
  const note = pickNote(picture)
  if (note === null) return []
  const { note: box, font } = picture.regions
  const { title = '', kind } = note
  const [isRequest, body] = [kind === 'request', note.text.replaceAll('\n', ' · ')]
  const text = isRequest && body !== '' ? `→ ${body}` : body
  const icon = isRequest ? Math.min(box.height, 2.4 * font.body) : 0
  const [x, middle, width] = [box.x + PADDING + icon, boxCenter(box).y, box.width - 2 * PADDING - icon]
  const indentAt = (size: number): number =>
    title === '' ? 0 : estimateTextWidth(title, size, WEIGHT.bold, isRequest) + 0.8 * size
  const room = Math.floor(box.height / (font.small + 2))
  const fitting = [...(isRequest ? [font.title] : []), font.body, font.small].find(
    (size) => size + 6 <= box.height && indentAt(size) + estimateTextWidth(text, size, WEIGHT.bold) <= width,
  )
  const size = fitting ?? font.small
  const titleLines = Number(fitting === undefined && room > 1 && title !== '')
  const indent = titleLines > 0 ? 0 : Math.min(width, indentAt(size))
  // An error gives up the names of etcd's packages before its end is cut off.
  const brief = fitting === undefined && room < 3 ? text.replace('etcdserver: mvcc: ', '') : text
  const lines = fitting === undefined ? wrapText(brief, width - indent, size, room - titleLines) : [text]
  const count = Math.max(1, titleLines + lines.length)
  const lineY = (i: number): number => middle + (i - (count - 1) / 2) * (size + 2) + BASELINE_EMS * size
  const style = { anchor: 'start', size, weight: WEIGHT.bold } as const
  return [
    shapeMark('note', boxPath(box, RADIUS.card), {
      fill: kind === 'error' ? 'bad-fill' : 'bg2',
      stroke: kind === 'error' ? 'bad' : isRequest ? 'l2' : null,
      width: STROKE.regular,
      item: { kind: 'label', text: [title, body].filter((part) => part !== '').join(' · '), box },
    }),
    ...(isRequest
      ? [shapeMark('note:client', PERSON, { x: x - 0.6 * icon, y: middle, scale: icon / 34, fill: 'i2' })]
      : []),
    textMark('note:title', truncateText(title, isRequest ? width : width / BOLD_WIDTH, size, isRequest), {
      ...style,
      x,
      y: lineY(0),
      mono: isRequest,
    }),
    ...lines.map((line, i) =>
      textMark(`note:${i}`, line, {
        ...style,
        x: x + indent,
        y: lineY(titleLines + i),
        ...(!(isRequest && fitting !== undefined) && { weight: WEIGHT.regular, fill: 'i2' }),
      }),
    ),
  ]
}

/** Picks the most pressing note: on what is happening, and else on what is selected. */
function pickNote(picture: RevisionsPicture): Note | null {
  const { context, view, history, line, all } = picture
  const { t } = context
  if (history === null) return { text: t('noDb') }
  if (view.memory === null) return { text: t('downNote') }
  const rebuild = findPhase(picture, 'rebuild')
  if (rebuild?.progress === 0 && rebuild.transition.phases.has('swap'))
    return { text: t('dbCopy', { index: view.snapshot?.index ?? 0 }) }
  if (rebuild !== null) return { text: t('rebuildNote') }
  const failed = all('request').find((request) => request.error !== null && presenceOf(request) > 0)
  if (failed?.error != null)
    return { title: t(`${failed.verb}Fails`, failed), text: failed.error, kind: 'error' }
  if (line?.kind === 'compact' || findPhase(picture, 'close') !== null)
    return {
      title: t('compactionTitle', { revision: line?.revision ?? history.compacted }),
      text: t('compactionRule'),
    }
  const latest = all('bar').findLast(
    ({ row, enter }) => row.key === picture.key && enter?.progress !== 0 && row.isIndexed,
  )?.row
  return (
    describeRevision(findSelectedRow(picture), picture) ??
    describeRead(picture) ??
    describeLease(picture) ??
    describeWatch(picture) ??
    describeRequest(picture) ??
    describeRevision(latest, picture)
  )
}

/** Returns the latest request, if it is about keys and a story has made it. Background traffic does not count. */
export function findQuotedRequest({ world, inside }: DrawInputs): ClientRequestView | undefined {
  const sent = world.clients.flatMap(({ name, requests }) => (name === WORKLOAD_CLIENT_NAME ? [] : requests))
  const latest = inside?.canAct === true ? undefined : greatest(sent, ({ request }) => request)
  // Once this member has served a read, `describeRead` takes over.
  const verbs = ['put', 'del', 'compaction', ...(latest?.state === 'waiting' ? ['get'] : [])]
  return verbs.includes(latest?.what.verb ?? '') ? latest : undefined
}

function describeRequest({ quoted: request, context: { at, t } }: RevisionsPicture): Note | null {
  if (request === undefined) return null
  const text = request.state === 'waiting' ? '' : formatRequestState(request, at, t)
  return { kind: 'request', title: quoteCommand(request), text }
}

function quoteCommand(request: ClientRequestView): string {
  return formatCommand(request).replace(/ --consistency\S*/, '')
}

function describeRevision(row: RevisionRow | undefined, picture: RevisionsPicture): Note | null {
  if (row === undefined) return null
  const { main, key, value, version, createRevision } = row
  const { context, regions } = picture
  return {
    title: formatWrite({ key: elide(key, regions.note.width / 2, regions.font.small), value }, picture),
    text:
      value === null
        ? context.t('deletedAt', { revision: main })
        : context.t('revisionFields', { create: createRevision, mod: main, version }),
  }
}

/** Quotes a read, or names the revision of the line that the user is moving, and lists the values once they have arrived. */
function describeRead({ context, regions, history, line, all }: RevisionsPicture): Note | null {
  const { t, world } = context
  const read = all('request').find(({ verb, exit }) => verb === 'get' && exit === undefined)
  if (read === undefined || history === null) return null
  const results = read.lanes.toSorted().map((key) => {
    const value = history.rows.findLast((row) => row.key === key && row.main <= read.revision)?.value
    return `${elide(key, 90, regions.font.small)}${value == null ? `: ${t('notFound')}` : `=${value}`}`
  })
  const hasArrived = (read.enter?.transition.phases.get('answer') ?? 1) > ARRIVED_AT
  // After a jump of the line, its revision may not have arrived from the worker yet.
  const isAnswered = hasArrived && read.error === null && isRevisionListed(history, read.revision)
  const text = isAnswered ? results.join('\n') || t('notFound') : ''
  const sent = world.clients
    .flatMap(({ requests }) => requests)
    .find(({ request }) => request === history.request?.request)
  return line !== null || sent === undefined
    ? { title: t('valuesAt', read), text }
    : { kind: 'request', title: quoteCommand(sent), text }
}

/** In free play, counts down the selected key's lease. Without a selection or a watch, any key's will do. */
function describeLease({ context, history, regions, key: selected }: RevisionsPicture): Note | null {
  if (!context.style.requests.hasVerdicts || (selected === null && history?.watches.length !== 0)) return null
  const lane = history?.lanes.find(({ key, lease }) => lease !== null && key === (selected ?? key))
  if (lane?.lease == null) return null
  const { ttlMicros, expiresAt } = lane.lease
  return {
    title: context.t('leaseTitle', { key: elide(lane.key, 70, regions.font.small), ttl: ttlMicros / 1e6 }),
    text:
      expiresAt === null
        ? context.t('leaseOnLeader')
        : context.t('leaseLeft', { seconds: (Math.max(0, expiresAt - context.at) / 1e6).toFixed(1) }),
  }
}

/** Lists the events that the newest watch has been sent. */
function describeWatch(picture: RevisionsPicture): Note | null {
  const { context, history, regions } = picture
  const watch = history?.watches.at(-1)
  if (watch === undefined) return null
  const shorten = (key: string): string => elide(key, 70, regions.font.small)
  const events = listEventProgress(watch, picture).flatMap(([{ main, key, value }, progress]) =>
    progress > ARRIVED_AT ? `${main}: ${formatWrite({ key: shorten(key), value }, picture)}` : [],
  )
  return {
    title: context.t('watchTitle', {
      client: watch.client,
      key: watch.key === '' ? '*' : shorten(watch.key),
    }),
    text:
      watch.events.length === 0 ? context.t('noEvents', { revision: watch.position + 1 }) : events.join('\n'),
  }
}
