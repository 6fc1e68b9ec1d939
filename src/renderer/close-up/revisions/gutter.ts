/** The text beside the picture, or on a narrow stage below it: a read's results, and one note. */
import type { RevisionRow } from '../../../model/frames/revisions.ts'
import { boxCenter, boxPath, clamp } from '../../graphics/geometry.ts'
import { findPhase } from '../../storage/choreography.ts'
import { elide, factLabel } from '../../storage/piece-marks.ts'
import { shapeMark, textBox, textMark, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS, truncateText, wrapText } from '../../graphics/text-width.ts'
import {
  findLane,
  formatWrite,
  memoryPresence,
  presenceOf,
  type LivePiece,
  type RevisionsPicture,
} from './picture.ts'
import { ANSWERED_AT } from './client.ts'
import { listEventProgress } from './tokens.ts'
import { STROKE, WEIGHT } from '../../graphics/measures.ts'

const [CORNER, PADDING] = [10, 12]

interface Note {
  /** The prefix of its lines' IDs, if it labels a part that a story explains. */
  readonly id?: string
  readonly title?: string
  /** Lines that are separated by `\n`. A narrow stage joins them. */
  readonly text: string
  readonly isError?: boolean
}

/** Returns the read whose results are listed, once its line has arrived. */
function findRead({ all }: RevisionsPicture): LivePiece<'request'> | undefined {
  return all('request').find((request) => request.verb === 'get' && presenceOf(request) > 0)
}

/** Lists each lane's value at the read line, level with the lane. */
export function resultsMarks(picture: RevisionsPicture): readonly Mark[] {
  const { regions, context, all } = picture
  const { results: box, font, readY } = regions
  if (box === null) return []
  const read = findRead(picture)
  const x = box.x + PADDING
  const title = read === undefined ? context.t('valuesNow') : context.t('valuesAt', read)
  const values = all('result').flatMap((result) => {
    const { id, key, value, enter, exit } = result
    const lane = findLane(picture, result.lane)
    // A value appears when its token has arrived.
    const shown =
      presenceOf(result) *
      clamp(enter?.phase === 'answer' ? 5 * (enter.transition.phases.get('answer') ?? 1) - 4 : 1)
    if (lane === undefined || shown <= 0) return []
    const isAsked = value !== null && read?.lanes.includes(key) === true
    const mark = textMark(
      id,
      truncateText(value ?? context.t('notFound'), box.width - 2 * PADDING, font.value, true),
      {
        x,
        y: lane.pose.y + BASELINE_EMS * font.value,
        anchor: 'start',
        size: font.value,
        mono: value !== null,
        weight: isAsked ? WEIGHT.bold : WEIGHT.regular,
        fill: isAsked ? 'i1' : 'i3',
        opacity: shown * presenceOf(lane),
      },
    )
    const item = {
      kind: 'label',
      text: `${key}: ${value ?? context.t('notFound')}`,
      box: textBox({ ...mark, x: 0, y: 0 }),
    } as const
    return exit === undefined ? { ...mark, item } : mark
  })
  const opacity = memoryPresence(picture)
  const style = { x, y: readY + 9, anchor: 'start', size: font.small + 2, weight: WEIGHT.bold } as const
  return [
    shapeMark('results', boxPath(box, CORNER), { fill: 'bg0', opacity }),
    textMark('results:title', title, { ...style, opacity, fill: read === undefined ? 'i3' : 'i1' }),
    ...values,
  ]
}

export function noteMarks(picture: RevisionsPicture): readonly Mark[] {
  const { note: box, font, density } = picture.regions
  const isNarrow = density === 'narrow'
  const { id = 'note', title, text, isError = false } = pickNote(picture)
  // A bare close-up says only what a request has returned.
  if (picture.regions.isBare && !isError && describeWatch(picture) === null) return answerMarks(picture)
  const [padding, size] = [isNarrow ? 8 : PADDING, font.small + Number(box.height > 120)]
  const [width, leading] = [box.width - 2 * padding, size + (box.height > 120 ? 6 : 2)]
  const room = Math.floor((box.height - (box.height > 120 ? 16 : 6)) / leading) - Number(title !== undefined)
  const paragraphs = text.split('\n')
  const lines = (isNarrow || paragraphs.length > room ? [paragraphs.join(' · ')] : paragraphs).flatMap(
    (line, _, { length }) => wrapText(line, width, size, length > 1 ? 1 : room),
  )
  const all = title === undefined ? lines : [truncateText(title, width / 1.05, size), ...lines]
  const top =
    box.y +
    (box.height - ((title === undefined ? lines.length : room + 1) - 1) * leading) / 2 +
    BASELINE_EMS * size
  const item = { kind: 'label', text: [title ?? [], paragraphs].flat().join(' · '), box } as const
  return [
    shapeMark('note', boxPath(box, CORNER), {
      fill: isError ? 'bad-fill' : 'bg0',
      stroke: isError ? 'bad' : null,
      width: STROKE.strong,
      item,
    }),
    ...all.map((line, i) =>
      textMark(`${id}:${i}`, line, {
        x: box.x + padding,
        y: top + i * leading,
        anchor: 'start',
        size,
        weight: i === 0 && title !== undefined ? WEIGHT.bold : WEIGHT.regular,
        fill: title === undefined ? 'i3' : 'i1',
      }),
    ),
  ]
}

/** Draws what a read has found as one large line. */
function answerMarks(picture: RevisionsPicture): readonly Mark[] {
  const { note, font } = picture.regions
  const texts = [describeRead(picture)].flatMap((read) =>
    read?.text ? read.text.replaceAll('\n', ' · ') : [],
  )
  return factLabel('note', texts, note.width, {
    ...boxCenter(note),
    anchor: 'middle',
    size: font.title + 6,
    weight: WEIGHT.bold,
    fill: 'i1',
  })
}

/** Picks the most pressing note: on what is happening, then on what the user has selected, and else on the picture itself. */
function pickNote(picture: RevisionsPicture): Note {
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
    return { title: t(`${failed.verb}Fails`, failed), text: failed.error, isError: true }
  if (line?.kind === 'compact' || findPhase(picture, 'close') !== null)
    return {
      title: t('compactionTitle', { revision: line?.revision ?? history.compacted }),
      text: t('compactionRule'),
    }
  const newest = history.rows.at(-1)
  if (context.emphasis.explains === 'row' && newest !== undefined)
    return {
      id: 'note:row-key',
      title: t('rowKeyTitle'),
      text: t('rowKeyFields', { ...newest, isTombstone: newest.value === null }),
    }
  const selected = history.rows.find(({ index }) => index > 0 && index === context.inside?.entry)
  const latest = all('bar').findLast(
    ({ row, enter }) => row.key === picture.key && enter?.progress !== 0 && row.isIndexed,
  )?.row
  return (
    describeRevision(selected, picture) ??
    describeRead(picture) ??
    describeLease(picture) ??
    describeWatch(picture) ??
    describeRevision(findRead(picture) === undefined ? latest : undefined, picture) ?? {
      text: t('indexNote'),
    }
  )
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

/** Lists a read's results, if there is no room for them beside the lanes. */
function describeRead(picture: RevisionsPicture): Note | null {
  const { context, regions, all } = picture
  const read = findRead(picture)
  if (read === undefined || regions.results !== null) return null
  const isAnswered = (read.enter?.transition.phases.get('answer') ?? 1) > ANSWERED_AT
  const results = all('result')
    .filter(({ key, exit }) => isAnswered && exit === undefined && read.lanes.includes(key))
    .map(
      ({ key, value }) =>
        `${elide(key, 90, regions.font.small)}${value === null ? `: ${context.t('notFound')}` : `=${value}`}`,
    )
  const isEmpty = isAnswered && read.lanes.length === 0
  return { title: context.t('valuesAt', read), text: isEmpty ? context.t('notFound') : results.join('\n') }
}

/** In free play, counts down the selected key's lease. Without a selection or a watch, any key's will do. */
function describeLease({ context, history, regions, key: selected }: RevisionsPicture): Note | null {
  if (!context.isFreePlay || (selected === null && history?.watches.length !== 0)) return null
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
    progress > 0.85 ? `${main}: ${formatWrite({ key: shorten(key), value }, picture)}` : [],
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
