import { group, index, sort } from 'd3'

import type { Lang } from '../../base/lang.ts'
import { partitionPoint } from '../../base/partition-point.ts'
import { formatCompletedUserAction } from '../../i18n/captions.ts'
import { partsToPlainText } from '../../i18n/text-part.ts'
import { getLanguagePack } from '../../i18n/translator.ts'
import type { TimelineMarker } from '../../model/frames/timeline-marker.ts'
import { createNameShortener } from '../../model/frames/short-names.ts'
import { USER_CLIENT_NAME, WORKLOAD_CLIENT_NAME } from '../../model/input/client-name.ts'
import { isStreamingRequest } from '../../model/input/client-request.ts'
import type { SimInputKind } from '../../model/input/input.ts'
import type { Name } from '../../model/name.ts'
import type { ClientHistory, ClientOperation, Hold } from '../../model/panels/clients.ts'
import type { TimeStretch } from '../../model/panels/sequence.ts'
import type { SimMicros } from '../../model/position.ts'
import { buildFoldedAxis, getHopMicros, type FoldedAxis, type HopConfig } from '../diagram/folded-axis.ts'
import { termLineColor, type ColorToken } from '../graphics/mark.ts'

/** A run's clients, with all that happened around them. It does not depend on the stage, or change as the playhead advances. */
export interface ClientsScene {
  readonly history: ClientHistory
  readonly lines: readonly EventLine[]
  readonly stalls: readonly (TimeStretch & { readonly client: Name })[]
  /** The copies of the writes that were applied more than once, by request: since when that is known. */
  readonly duplicates: ReadonlyMap<number, SimMicros>
  /** Whether the reader has gone back in time, so that the verdict is not about all that was played. */
  readonly isRewound: boolean
  readonly hopMicros: number
  readonly lang: Lang
}

/** A fault, a repair or an election, which is drawn across all lanes. */
interface EventLine {
  readonly id: number
  readonly at: SimMicros
  readonly kind: 'fault' | 'repair' | 'election'
  readonly text: string
  readonly color: ColorToken
  /** The winner of an election. */
  readonly member?: Name
}

/** The inputs that get a line. The others stage a story, or concern a single message. */
const LINE_KINDS: Partial<Record<SimInputKind, 'fault' | 'repair'>> = {
  crash: 'fault',
  stop: 'fault',
  pause: 'fault',
  partition: 'fault',
  cut: 'fault',
  loss: 'fault',
  clock: 'fault',
  'slow-disk': 'fault',
  'torn-write': 'fault',
  'disk-full': 'fault',
  'fsync-lies': 'fault',
  'flip-byte': 'fault',
  'bit-rot': 'fault',
  wipe: 'fault',
  'restore-dir': 'fault',
  restart: 'repair',
  start: 'repair',
  launch: 'repair',
  resume: 'repair',
  heal: 'repair',
  'restore-link': 'repair',
}

export function buildClientsScene(
  history: ClientHistory,
  markers: readonly TimelineMarker[],
  config: HopConfig,
  lang: Lang,
): ClientsScene {
  const t = getLanguagePack(lang).clients
  const lines: EventLine[] = []
  const stalls: { client: Name; from: number; to: number }[] = []
  const elected = new Set<string>()
  for (const marker of history.isRestricted ? [] : markers) {
    const { id, at } = marker
    if (at > history.to) break
    if (marker.kind === 'fatal-exit')
      lines.push({ id, at, kind: 'fault', text: t.exited(marker), color: 'bad' })
    else if (marker.kind === 'lane' && marker.role === 'leader') {
      const key = `${marker.member} ${marker.term}`
      if (!elected.has(key))
        lines.push({
          id,
          at,
          kind: 'election',
          text: t.elected(marker),
          color: termLineColor(marker.term),
          member: marker.member,
        })
      elected.add(key)
    } else if (marker.kind === 'action') {
      const { input } = marker
      const kind = LINE_KINDS[input.kind]
      if (kind !== undefined) {
        const text = partsToPlainText(formatCompletedUserAction(input, lang))
        lines.push({ id, at, kind, text, color: kind === 'fault' ? 'bad' : 'i2' })
      }
      if (input.kind !== 'stall') continue
      const open = stalls.find(({ client, to }) => client === input.client && to === Infinity)
      if (open === undefined && input.stalled) stalls.push({ client: input.client, from: at, to: Infinity })
      else if (open !== undefined && !input.stalled) open.to = at
    }
  }
  const shorten = createNameShortener([
    ...new Set(markers.flatMap((one) => (one.kind === 'lane' ? one.member : []))),
  ])
  return {
    history,
    lines: lines.map((line) => ({ ...line, text: shorten(line.text) })),
    stalls,
    duplicates: findDuplicates(history),
    isRewound: false,
    hopMicros: getHopMicros(config),
    lang,
  }
}

function findDuplicates({ operations }: ClientHistory): ClientsScene['duplicates'] {
  const byRequest = index(operations, ({ request }) => request)
  const listCopies = (one: ClientOperation | undefined): readonly ClientOperation[] =>
    one === undefined
      ? []
      : [...listCopies(byRequest.get(one.retryOf ?? -1)), ...(one.effect === null ? [] : [one])]
  const duplicates = new Map<number, SimMicros>()
  for (const retry of operations) {
    const at = retry.appliedTwiceAt
    if (at === undefined) continue
    for (const { request } of listCopies(retry)) duplicates.set(request, duplicates.get(request) ?? at)
  }
  return duplicates
}

/** Something on a client's lane. It occupies its row from `from` to `to`, which is infinite if it has not ended. */
export type LaneItem = TimeStretch & { readonly row: number } & (
    | { readonly kind: 'operation'; readonly operation: ClientOperation }
    | { readonly kind: 'hold'; readonly hold: Hold }
    /** Background requests that get no room of their own on the axis. */
    | { readonly kind: 'folded'; readonly operations: readonly ClientOperation[] }
  )

interface ClientLane {
  readonly client: Name
  /** The time from which the client has a lane. */
  readonly since: SimMicros
  /** In the order of their starts. The rows of holds are counted separately. */
  readonly items: readonly LaneItem[]
}

/** Some of a scene's requests, on an axis and in lanes. */
export interface ClientsModel extends ClientsScene {
  readonly axis: FoldedAxis
  readonly lanes: readonly ClientLane[]
  /** The requests that have a bar, in the order of their calls. */
  readonly operations: readonly ClientOperation[]
  readonly omitted: number
}

/** Which requests a model shows, and the time at which its axis starts. */
interface ClientsExcerpt {
  readonly from: SimMicros
  readonly operations: readonly ClientOperation[]
  readonly folded: readonly ClientOperation[]
  /** The number of the history's requests that are in neither list. */
  readonly omitted: number
}

/**
 * Returns the whole history as an excerpt. Unless `unfoldsBackground`, the background client's requests are folded from the
 * first request of any other client on, so that they do not push that out of view.
 */
export function excerptAll({ history }: ClientsScene, unfoldsBackground: boolean): ClientsExcerpt {
  const { operations: all, earlier, check } = history
  const first = unfoldsBackground ? undefined : all.find(({ client }) => client !== WORKLOAD_CLIENT_NAME)
  const isFolded = ({ client, request, calledAt }: ClientOperation): boolean =>
    client === WORKLOAD_CLIENT_NAME &&
    calledAt >= (first?.calledAt ?? Infinity) &&
    check.violation?.requests.includes(request) !== true
  return {
    from: earlier === 0 ? 0 : (all[0]?.calledAt ?? 0),
    operations: all.filter((one) => !isFolded(one)),
    folded: all.filter(isFolded),
    omitted: 0,
  }
}

/** The hops for which the axis stays to scale after a watch's event, to make room for its text. */
const RESPONSE_HOPS = 2

export function buildClientsModel(
  scene: ClientsScene,
  { from, operations, folded, omitted }: ClientsExcerpt,
): ClientsModel {
  const { history, lines, stalls, hopMicros } = scene
  const holds = history.holds.filter(({ to }) => (to ?? Infinity) >= from)
  const instants = [
    ...lines.map(({ at }) => at),
    ...[...stalls, ...holds].flatMap((one) => [one.from, one.to ?? Infinity]),
    ...operations.flatMap(({ effect }) => effect?.at ?? []),
  ]
  const busy = [
    ...instants.filter(Number.isFinite).map((at) => ({ from: at, to: at })),
    ...operations.flatMap(({ what, calledAt, end, responses }) => [
      { from: calledAt, to: end?.at ?? Number.MAX_SAFE_INTEGER },
      ...(what.verb === 'watch'
        ? responses.map(({ at }) => ({ from: at, to: at + RESPONSE_HOPS * hopMicros }))
        : []),
    ]),
  ]
  const axis = buildFoldedAxis(from, busy, hopMicros)
  const bunches = group(folded, ({ calledAt }) =>
    partitionPoint(operations, (one) => one.calledAt <= calledAt),
  )
  const items = [
    ...operations.map((operation) => {
      const { client, calledAt, end, effect } = operation
      return {
        kind: 'operation',
        operation,
        client,
        from: calledAt,
        to: Math.max(end?.at ?? Infinity, effect?.at ?? 0),
      } as const
    }),
    ...Array.from(bunches.values(), (own) => {
      const [first = 0, last = 0] = [own[0]?.calledAt, own.at(-1)?.calledAt]
      return { kind: 'folded', operations: own, client: WORKLOAD_CLIENT_NAME, from: first, to: last } as const
    }),
    ...holds.map(
      (hold) =>
        ({ kind: 'hold', hold, client: hold.client, from: hold.from, to: hold.to ?? Infinity }) as const,
    ),
  ].sort((a, b) => a.from - b.from)
  const lanes = Array.from(
    group(items, ({ client }) => client),
    ([client, own]): ClientLane => {
      const ends = { bars: [] as number[], holds: [] as number[] }
      const placed = own.map((item) => {
        const rows = item.kind === 'hold' ? ends.holds : ends.bars
        const free = rows.findIndex((end) => end <= item.from)
        const row = free < 0 ? rows.length : free
        rows[row] = item.to
        return { ...item, row }
      })
      return { client, since: own[0]?.from ?? 0, items: placed }
    },
  )
  // A stalled client sends nothing, but keeps its lane.
  for (const { client, from: since, to } of stalls)
    if (to > from && lanes.every((lane) => lane.client !== client)) lanes.push({ client, since, items: [] })
  // The reader comes first, and the background client last.
  const rank = ({ client }: ClientLane): number =>
    Number(client === WORKLOAD_CLIENT_NAME) - Number(client === USER_CLIENT_NAME)
  return {
    ...scene,
    axis,
    operations,
    omitted,
    lanes: sort(lanes, rank, ({ client }) => client),
  }
}

/** Returns the time of the last thing that happened to a request up to `at`. A request that is still open is current. */
export function findLastActivity({ what, end, effect }: ClientOperation, at: SimMicros): SimMicros {
  if (end === null || end.at > at) return at
  return effect === null || effect.at > at || isStreamingRequest(what) ? end.at : Math.max(end.at, effect.at)
}
