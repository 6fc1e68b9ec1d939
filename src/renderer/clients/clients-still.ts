/** Chooses the requests of a diagram that cannot scroll, and fits them to its stage. */
import { sort } from 'd3'

import type { Lang } from '../../base/lang.ts'
import type { TimelineMarker } from '../../model/frames/timeline-marker.ts'
import type { ClientHistory, ClientOperation } from '../../model/panels/clients.ts'
import type { TimeStretch } from '../../model/panels/sequence.ts'
import type { SimMicros } from '../../model/position.ts'
import type { HopConfig } from '../diagram/folded-axis.ts'
import type { Mark } from '../graphics/mark.ts'
import type { StageSize } from '../layout/layout-constraints.ts'
import { buildClientsDrawing, NO_EMPHASIS } from './clients-drawing.ts'
import { layoutClients, type ClientsFrame } from './clients-frame.ts'
import {
  buildClientsModel,
  buildClientsScene,
  excerptAll,
  findLastActivity,
  type ClientsModel,
  type ClientsScene,
} from './clients-model.ts'

const MAX_REQUESTS = 8
/** Below these pixels per hop and per row, commands and results would lack room. */
const [MIN_SCALE, MIN_PITCH] = [14, 30]
/** How many faults and elections before the first request are shown with it. */
const LEADING_LINES = 2

/** A model, and the stretch of it that is shown whole. */
interface FittedClients {
  readonly model: ClientsModel
  readonly fit: TimeStretch
}

function layoutFittedClients({ model, fit }: FittedClients, size: StageSize, at: SimMicros): ClientsFrame {
  return layoutClients(model, size, at, { scale: 1, from: null }, fit)
}

/** Returns the latest requests up to `to` that are legible at a size, and those of a violation. */
export function fitLatestRequests(scene: ClientsScene, size: StageSize, to: SimMicros): FittedClients {
  const marked = listCounterexample(scene, to)
  const others = sort(
    listSent(scene, to).filter((one) => !marked.includes(one) && !isRenewalStream(one)),
    (one) => findLastActivity(one, to),
  )
  const fewest = marked.length === 0 ? 1 : 0
  for (let count = Math.min(others.length, MAX_REQUESTS - marked.length); ; count--) {
    const fitted = fitRequests(scene, [...marked, ...others.slice(others.length - Math.max(0, count))], to)
    if (count <= fewest) return fitted
    const { scale, pitch } = layoutFittedClients(fitted, size, to)
    if (scale >= MIN_SCALE && pitch >= MIN_PITCH) return fitted
  }
}

/** Returns only the requests of the violation, up to the reply that proves it. Null if there is none. */
export function fitCounterexample(scene: ClientsScene): FittedClients | null {
  const { violation } = scene.history.check
  return violation && fitRequests(scene, listCounterexample(scene, violation.at), violation.at)
}

function listCounterexample({ history }: ClientsScene, at: SimMicros): readonly ClientOperation[] {
  const { violation } = history.check
  return violation === null || violation.at > at
    ? []
    : history.operations.filter(({ request }) => violation.requests.includes(request))
}

/** Returns whether a request is a keep-alive stream, which the band of its lease stands for. */
function isRenewalStream({ what }: ClientOperation): boolean {
  return what.verb === 'lease-keep-alive' && !what.once
}

/** Lists the requests that were sent by `to`, without folded background traffic. */
function listSent(scene: ClientsScene, to: SimMicros): readonly ClientOperation[] {
  return excerptAll(scene, false).operations.filter(({ calledAt }) => calledAt <= to)
}

function fitRequests(scene: ClientsScene, chosen: readonly ClientOperation[], to: SimMicros): FittedClients {
  const operations = sort(chosen, ({ request }) => request)
  const first = operations[0]?.calledAt ?? to
  const shown = new Set(operations)
  const omitted = scene.history.operations.filter(
    (one) => one.calledAt <= to && !shown.has(one) && !isRenewalStream(one),
  ).length
  const previous = listSent(scene, to).findLast(({ calledAt }) => calledAt < first)?.calledAt ?? -1
  const leading = scene.lines.filter(({ at }) => at > previous && at < first).slice(-LEADING_LINES)
  const start = leading.find(({ kind }) => kind === 'fault')?.at ?? first
  // A stall is shown with the expiry of the leases and locks that it has cost its client.
  const expiries = scene.history.holds.flatMap(({ client, to: end, hasExpired }) =>
    hasExpired &&
    end !== null &&
    scene.stalls.some((stall) => stall.client === client && stall.from <= end && stall.to >= start)
      ? end
      : [],
  )
  const from = Math.min(start, ...expiries)
  const model = buildClientsModel(scene, {
    from,
    operations,
    folded: [],
    omitted,
  })
  return { model, fit: { from, to } }
}

/**
 * Draws the end of a history at a size, for print, static pages and exports. It shows the latest requests that are legible,
 * or with `since`, all that were open at that time or later.
 */
export function buildClientsStill(
  history: ClientHistory,
  markers: readonly TimelineMarker[],
  config: HopConfig,
  size: StageSize,
  lang: Lang,
  since?: SimMicros,
): readonly Mark[] {
  const { to } = history
  const scene = buildClientsScene(history, markers, config, lang)
  const marked = listCounterexample(scene, to)
  const fitted =
    since === undefined
      ? fitLatestRequests(scene, size, to)
      : fitRequests(
          scene,
          listSent(scene, to).filter((one) => marked.includes(one) || findLastActivity(one, to) >= since),
          to,
        )
  return buildClientsDrawing(fitted.model, layoutFittedClients(fitted, size, to), NO_EMPHASIS)
}
