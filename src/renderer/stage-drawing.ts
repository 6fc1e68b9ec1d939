import { getNameShortener, withShortNames } from '../model/frames/short-names.ts'
import { applyEmphasis } from './shared/apply-emphasis.ts'
import { easeCubicInOut } from 'd3'

import { flightEnd, resetsTimer } from '../model/frames/world.ts'
import {
  isAboutTimers,
  isFeatured,
  isOutlining,
  isFlightEmphasized,
  showsVariablesInDiscs,
  showsWritesOnly,
} from './shared/emphasis.ts'
import { measureDisc, measureTimerDisc, measureVariablesDisc } from './layout/disc.ts'
import { affectsPicture, computeMotion, MAX_EFFECT_MS } from './shared/effects.ts'
import type { DrawContext, DrawInputs, DrawPass, Motion, InsideRenderer } from './shared/draw-context.ts'
import type { PictureTexts, StageMoment, StageOptions } from './shared/input.ts'
import { annotationPass } from './ring/annotation.ts'
import { clientsPass, layoutClientCards } from './ring/clients.ts'
import { membersPass } from './ring/members.ts'
import { messagesPass, routesPass, transfersPass } from './ring/messages.ts'
import { linksPass } from './ring/network.ts'
import { partitionLabelsPass, partitionPass, slashPass } from './ring/partition.ts'
import { liftPass } from './ring/storage.ts'
import { calloutPass, hideCoveredText, notesPass, selectionPass } from './ring/overlays.ts'
import { quorumCardPass } from './ring/quorum-card.ts'
import { READ_ROUND_MS, talliesPass } from './ring/tallies.ts'
import type { StageLayout } from './layout/layout.ts'
import { arcsPass, partitionLinesPass } from './logs/arcs.ts'
import { bracketPass, countedColumnPass } from './logs/bracket.ts'
import { comparisonPass, subjectRowPass } from './logs/comparison.ts'
import { decisionCardPass, legendPass } from './logs/gutter.ts'
import { progressPass, variablesPass } from './logs/notation.ts'
import { rowsPass } from './logs/rows.ts'
import { hideTextUnderMessages } from './logs/transfers.ts'
import { cutWallsPass } from './logs/cut-walls.ts'
import { unmetNeedPass } from './logs/unmet-need.ts'
import type { Mark } from './graphics/mark.ts'
import { blendLayouts, layoutSeating, seatMembers, type GlidingLayout } from './shared/seating.ts'
import { entryStarMarks } from './shared/stars.ts'
import type { StageLayer } from '../model/frames/layers.ts'
import { afterHold, instantOf } from '../model/playhead-time.ts'
import { defined } from '../base/assert.ts'

/** Stands in for the inside view on a stage that has no opened member. */
const NO_INSIDE_VIEW: InsideRenderer = {
  closeUpPass: () => [],
}

const closeUpPass: DrawPass = (context, below) => context.insideView.closeUpPass(context, below)

/** The passes in paint order. The callout is painted over all of them. */
const PASSES: readonly DrawPass[] = [
  partitionPass,
  linksPass,
  routesPass,
  clientsPass,
  membersPass,
  talliesPass,
  notesPass,
  partitionLabelsPass,
  liftPass,
  messagesPass,
  selectionPass,
  annotationPass,
  slashPass,
]

/** The passes of the Logs view, in paint order. Its decision card is painted over all of them. */
const LOGS_PASSES: readonly DrawPass[] = [
  closeUpPass,
  subjectRowPass,
  countedColumnPass,
  arcsPass,
  rowsPass,
  partitionLinesPass,
  cutWallsPass,
  progressPass,
  variablesPass,
  bracketPass,
  legendPass,
  clientsPass,
  membersPass,
  comparisonPass,
  unmetNeedPass,
  notesPass,
  transfersPass,
  messagesPass,
  selectionPass,
]

/** The passes of a close-up and the members beside it, in paint order. */
const CLOSE_UP_PASSES: readonly DrawPass[] = [
  closeUpPass,
  arcsPass,
  partitionLinesPass,
  clientsPass,
  membersPass,
  messagesPass,
  selectionPass,
]

/** The layers for which there is no room beside an opened member. */
const CLUSTER_LAYERS: ReadonlySet<StageLayer> = new Set(['decision', 'votes', 'quorum'])

/** The term of a new cluster's first leader. With its color, nothing changes when a story adds the `term` layer. */
const FIRST_ELECTED_TERM = 2

/** One frame of the stage. */
export interface StageDrawing {
  /** The marks in paint order. Their IDs are unique. */
  readonly marks: readonly Mark[]
  readonly layout: GlidingLayout
  /** Whether anything other than the election timers is moving. */
  readonly isBusy: boolean
}

/** A change of layout that no event causes, such as after a resize or a jump. `share` runs from 0 to 1. */
export interface LayoutTween {
  readonly from: StageLayout
  readonly share: number
}

/**
 * Draws the stage. This is the only renderer: the playground, stories, embeds and posters differ in their options. It is
 * a pure function, and cheap enough to call in every frame.
 * @param loadedInsideView `INSIDE_VIEW`. It may be null until a member is first opened.
 */
export function buildStageDrawing(
  options: StageOptions,
  moment: StageMoment,
  t: PictureTexts,
  loadedInsideView: InsideRenderer | null,
  tween: LayoutTween | null = null,
): StageDrawing {
  const insideView =
    options.inside === undefined
      ? (loadedInsideView ?? NO_INSIDE_VIEW)
      : defined(loadedInsideView, 'the inside view is loaded')
  const { at, viewMs, restedAt, world } = moment
  const nowMs = viewMs(at)
  // At a story's step inside a member, only a snapshot in transit is worth covering anything.
  const isQuiet = options.inside !== undefined && isOutlining(options)
  const flights = [...moment.flights].filter(
    (flight) =>
      flight.sent.at <= at &&
      (!isQuiet || flight.type === 'MsgSnap' || flightEnd(flight) < instantOf(at)) &&
      (flightEnd(flight) >= instantOf(at) ||
        (resetsTimer(flight) && at - flight.arrivesAt < 2 * options.electionMicros) ||
        nowMs - viewMs(flightEnd(flight)) < (flight.reads ? READ_ROUND_MS : MAX_EFFECT_MS)),
  )
  // The Logs view can be simplified only in the paper's notation, or as a list of writes.
  const ignoresLayers = options.logs?.notation === false && !showsWritesOnly(options)
  const has = (layer: StageLayer): boolean =>
    (options.emphasis.layers.includes(layer) || (ignoresLayers && layer !== 'menu')) &&
    (options.inside === undefined || !CLUSTER_LAYERS.has(layer)) &&
    (layer !== 'wal' || !isFeatured(options, 'quorum'))
  const shorten = getNameShortener(world)
  const drawInputs: DrawInputs = {
    ...options,
    ...moment,
    t: withShortNames(t, shorten),
    shorten,
    // While the user places a line, the member stands still.
    ...(options.inside?.line != null && { storage: moment.storage?.slice(-1) ?? [] }),
    ...(options.inside?.entry === null &&
      world.cluster.picked !== undefined && {
        inside: { ...options.inside, entry: world.cluster.picked.index },
      }),
    flights: flights.filter((flight) => isFlightEmphasized(flight, options, world)),
    timerResets: flights.filter(resetsTimer),
    draws: (type) => options.emphasis.messages?.includes(type) ?? true,
    has,
    colorTerm: (term) => (has('term') || options.logs?.notation === true ? term : FIRST_ELECTED_TERM),
    age: (since) => (options.isStill || since === restedAt ? Infinity : nowMs - viewMs(since)),
  }
  const motion = computeMotion(drawInputs)
  const { layout, glide } = arrange(drawInputs, motion, tween)
  const reuse = reuseWhileUnchanged(options, [world, moment.entryAt, moment.storage?.at(-1), t, layout])
  const disc = reuse('disc', () => {
    const digits = String(Math.max(...world.members.map(({ last }) => last.index))).length
    const lists = world.members.map(({ list }) => list.items)
    const keyLength = lists.every(({ length }) => length <= 1)
      ? Math.max(0, ...lists.flat().map(({ key, value }) => `${key}=${value}`.length))
      : undefined
    if (showsVariablesInDiscs(options)) return measureVariablesDisc(layout)
    return isAboutTimers(options) ? measureTimerDisc(layout) : measureDisc(layout, has, digits, keyLength)
  })
  const isSettled = hasSettled(drawInputs, motion)
  const cards = layoutClientCards(drawInputs, glide, reuse)
  const context: DrawContext = Object.assign(drawInputs, {
    motion,
    layout,
    glide,
    disc,
    cards,
    isSettled,
    reuse,
    insideView,
  })
  const picture = applyEmphasis(drawPasses(context), context)
  const marks = [...picture, ...entryStarMarks(picture, context)]
  const isBusy =
    !isSettled || marks.some(({ roles, item }) => item?.kind === 'callout' || roles.includes('message'))
  return { marks, layout, isBusy }
}

function hasSettled({ events, storage, age }: DrawInputs, { callout, quorumChange, lift }: Motion): boolean {
  const latest = [events.findLast(affectsPicture)?.at, storage?.at(-1)?.pos.at]
  // A transition may last as long as the hold at its instant, which ends one microsecond later.
  const isOver = (at: number | undefined): boolean => at === undefined || age(afterHold(at)) >= MAX_EFFECT_MS
  return callout === null && quorumChange === null && lift === null && latest.every(isOver)
}

const reusable = new WeakMap<StageOptions, { inputs: readonly unknown[]; results: Map<string, unknown> }>()

/** Returns a frame's `reuse`. Results are kept with the options, until one of `inputs` changes its identity. */
function reuseWhileUnchanged(options: StageOptions, inputs: readonly unknown[]): DrawContext['reuse'] {
  const kept = reusable.get(options)
  const results = kept?.inputs.every((input, i) => input === inputs[i])
    ? kept.results
    : new Map<string, unknown>()
  reusable.set(options, { inputs, results })
  return <T>(key: string, compute: () => T): T => {
    if (!results.has(key)) results.set(key, compute())
    return results.get(key) as T
  }
}

function drawPasses(context: DrawContext): readonly Mark[] {
  const marks: Mark[] = []
  const isLogs = context.layout.logs !== undefined
  const isCloseUp = !isLogs && context.layout.lineup !== undefined
  for (const pass of isLogs ? LOGS_PASSES : isCloseUp ? CLOSE_UP_PASSES : PASSES)
    marks.push(...pass(context, marks))
  if (isCloseUp) return marks
  const callout = isLogs
    ? decisionCardPass(context, marks)
    : [...quorumCardPass(context, marks), ...calloutPass(context, marks)]
  return [
    ...hideCoveredText(isLogs && context.isStill ? hideTextUnderMessages(marks) : marks, callout, isLogs),
    ...callout,
  ]
}

/** Positions the members, gliding through the changes of seating that are under way. */
function arrange(
  drawInputs: DrawInputs,
  { reseatings }: Motion,
  tween: LayoutTween | null,
): Pick<DrawContext, 'layout' | 'glide'> {
  const seating = seatMembers(drawInputs.world, drawInputs.joining)
  // Each step is a layout, and how far the members have come toward it from the steps before.
  const steps: { readonly to: StageLayout; readonly share: number }[] = []
  let earlier = seating
  for (const { undo, progress } of reseatings.toReversed()) {
    steps.unshift({ to: layoutSeating(earlier, drawInputs), share: easeCubicInOut(progress) })
    earlier = undo(earlier)
  }
  let from = layoutSeating(earlier, drawInputs)
  if (steps.length === 0 && tween !== null) {
    steps.push({ to: from, share: easeCubicInOut(tween.share) })
    from = tween.from
  }
  const layout = steps.reduce<GlidingLayout>((soFar, { to, share }) => blendLayouts(soFar, to, share), from)
  const { to, share } = steps.at(-1) ?? { to: from, share: 1 }
  return { layout, glide: { from: share < 1 ? (steps.at(-2)?.to ?? from) : to, to, share } }
}
