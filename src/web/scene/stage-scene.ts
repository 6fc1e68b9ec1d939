import type { Flight, MemberView, World } from '../../model/protocol/view/world.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import { partitionBraceMarks, neighborLinkMarks } from './braces.ts'
import { layerCalloutMarks } from './callouts.ts'
import { crashedMemberMark } from './member-glyph.ts'
import { simpleFlightMarks } from './simple-flights.ts'
import { inFlightMessageMarks, isFlightVisible, type FlightDrawParams } from './flights.ts'
import { distanceToLine, inflateBox, type Box } from './geometry.ts'
import { annotationMarks } from './annotations.ts'
import { MemoCache } from './memo-cache.ts'
import { interpolateLayout, layoutStage, type StageLayout } from './layout.ts'
import { isFlightRelevantToCaption, type CaptionHighlights } from './highlights.ts'
import { highlightBracketMarks } from './highlight-marks.ts'
import { networkLinkMarks, buildStageLinks, type StageLinkLine } from './links.ts'
import { transformMarks, type Mark } from './mark.ts'
import { highestLogIndex, isRemovedMember, memberGlyphMarks } from './member-marks.ts'
import { releaseBadgeBox, getReleaseBadge } from './release-badge.ts'
import type { LabelPlacementConstraints } from './place-label.ts'
import {
  placeMemberLabels,
  memberLabelMarks,
  memberLabelCacheKey,
  withUpdatedLabelText,
  type MemberLabel,
} from './member-labels.ts'
import {
  placeClientCards,
  clientCardMarks,
  clientCardCacheKey,
  pendingRequestMarks,
  type ClientCardPlacement,
} from './client-cards.ts'
import { leaderIconBox, electionTimerMarks, type MemberTimerState } from './role-ring.ts'
import type { StageSize } from './layout-constraints.ts'
import {
  placeDisabledRulesNote,
  disabledRulesNoteMarks,
  type DisabledRulesNote,
} from './disabled-rules-note.ts'
import type { StageAnimationTexts, StageTexts } from './scene-texts.ts'
import {
  messageSelectionBrackets,
  selectionBracketMarks,
  type SelectionBracketReason,
  type SelectableStageItem,
} from './selection.ts'
import { EMPTY_ENTRY_LOOKUP, type EntryLookup } from './entry-lookup.ts'
import { isFullDetail, type StageDetailLevel } from '../../model/protocol/view/layers.ts'
import { flightPosition, messageGlyphScale } from './tracks.ts'
import { clientToMemberLine, clientToMemberLineMark, clientsWithSimpleCards } from './simple-client-card.ts'
import {
  partitionLabelMarks,
  placePartitionLabel,
  partitionLineMarks,
  minorityShadingMarks,
  type PartitionLabelPlacement,
} from './partition-marks.ts'
import { memberLabelTexts, minoritySidePoints, violationMarks } from './stage-annotations.ts'

/** Input for the static layer of the stage, which changes only on events. */
export interface StaticSceneParams {
  readonly world: World
  readonly size: StageSize
  /** Boxes covered by the buttons that float over the stage. */
  readonly reserved: readonly Box[]
  /** Groups of a partition that the user is still choosing, or null to draw the actual network. */
  readonly plannedGroups: readonly (readonly Name[])[] | null
  readonly selection: SelectableStageItem | null
  readonly hover: SelectableStageItem | null
  readonly highlights: CaptionHighlights | null
  /** Whether more than 30 entries are appended per second of playback. */
  readonly isHighRate: boolean
  /** The layers to draw. */
  readonly detail: StageDetailLevel
  readonly entryAt: EntryLookup
  readonly texts: StageTexts
}

/** The parts of the world state that the moving layer needs. */
export interface MovingSceneWorld {
  readonly members: readonly MemberTimerState[]
  readonly clients: World['clients']
  /**
   * Simulated time up to which `clients` is known to be current. A renderer that runs ahead of its data caps wait times
   * here.
   */
  readonly clientsUntil?: SimMicros
}

/** Input for the moving layer of the stage, in addition to the `StageLayoutPlan`. */
export interface MovingSceneParams {
  readonly world: MovingSceneWorld
  readonly flights: readonly Flight[]
  readonly at: SimMicros
  readonly electionMicros: SimMicros
  readonly viewMs: (at: SimMicros) => number
  readonly selection: SelectableStageItem | null
  readonly hover: SelectableStageItem | null
  readonly highlights: CaptionHighlights | null
  /** Looks up entry contents, to label messages in the simplified view and to filter them during a caption. */
  readonly entryAt?: EntryLookup
  readonly texts: StageAnimationTexts
}

export type StageSceneParams = StaticSceneParams & MovingSceneParams

/** Positions of everything on the stage, computed before drawing. */
export interface StageLayoutPlan {
  readonly layout: StageLayout
  readonly links: readonly StageLinkLine[]
  readonly cards: readonly ClientCardPlacement[]
  readonly memberLabels: readonly MemberLabel[]
  /** Members that show the leader icon, which labels must not cover. */
  readonly leaders: readonly Name[]
  readonly partitionLabel: PartitionLabelPlacement | null
  readonly note: DisabledRulesNote | null
  readonly detail: StageDetailLevel
}

/** Builds all marks, static and moving, for one moment of the cluster, in paint order. */
export function buildStageScene(input: StageSceneParams): readonly Mark[] {
  return buildSceneFromPlan(input, planStageLayout(input))
}

/** Builds all marks from an existing plan, such as one interpolated during a layout transition. */
export function buildSceneFromPlan(input: StageSceneParams, plan: StageLayoutPlan): readonly Mark[] {
  return [...buildStaticMarks(input, plan), ...buildMovingMarks(input, plan)].sort((a, b) => a.z - b.z)
}

/** Computes the position of everything on the stage. Called on every event, but cached until something has to move. */
export function planStageLayout(input: StaticSceneParams): StageLayoutPlan {
  const { world, plannedGroups, texts, detail } = input
  const isFull = isFullDetail(detail)
  const size = {
    ...input.size,
    ...(!isFull && { isSimplified: true }),
    ...(detail.arrangement !== undefined && { arrangement: detail.arrangement }),
    ...(isFull && world.clients.length === 0 && { hasNoCards: true }),
  }
  const clients = isFull ? world.clients : clientsWithSimpleCards(world, size, detail)
  const note = placeDisabledRulesNote(texts.rulesOff, size, input.reserved)
  const reserved = note === null ? input.reserved : [...input.reserved, note.box]
  const members = world.members.map((member) => member.name)
  const layoutInput = { members, groups: plannedGroups ?? world.links.groups, size, reserved }
  const layoutKey = JSON.stringify(layoutInput)
  const layout = layouts.getOrCompute(layoutKey, () => layoutStage(layoutInput))
  const labelTexts = isFull ? memberLabelTexts(world, layout, texts) : []
  const rows = clients.map(clientCardCacheKey)
  const leaders = world.members.filter(showsLeaderIcon).map(({ name }) => name)
  const badged = members.flatMap((name): readonly Badged[] => {
    const badge = getReleaseBadge(world, name)
    return badge === null ? [] : [[name, badge.release]]
  })
  const planKey = JSON.stringify([
    layoutKey,
    labelTexts.map(memberLabelCacheKey),
    rows,
    leaders,
    badged,
    texts.partition,
    note?.content,
    detail,
  ])
  const plan = places.getOrCompute(planKey, () => {
    const links = buildStageLinks(layout)
    const cards = placeClientCards(layout, clients)
    const boxes = [
      ...cards.map((card) => card.box),
      ...leaderIconBoxes(leaders, layout),
      ...badgeBoxes(badged, layout),
    ]
    const lines = links.map((link) => link.line)
    const memberLabels = placeMemberLabels(labelTexts, layout, boxes, lines)
    const taken = [...reserved, ...boxes, ...memberLabels.map((memberLabel) => memberLabel.box)]
    return {
      layout,
      links,
      cards,
      memberLabels,
      leaders,
      note,
      detail,
      // On a narrow stage, the braces take the partition label's space.
      partitionLabel:
        !isFull && detail.layers.includes('brace') && size.width < 560
          ? null
          : placePartitionLabel(texts.partition, layout, taken),
    }
  })
  return plans.getOrCompute(JSON.stringify([planKey, labelTexts]), () => ({
    ...plan,
    memberLabels: plan.memberLabels.map((memberLabel) => withUpdatedLabelText(memberLabel, labelTexts)),
  }))
}

function showsLeaderIcon(member: MemberView): boolean {
  return member.role === 'leader' && member.status !== 'down' && !isRemovedMember(member)
}

function leaderIconBoxes(crowned: readonly Name[], { positions, k }: StageLayout): readonly Box[] {
  return crowned.flatMap((name) => {
    const spot = positions.get(name)
    return spot === undefined ? [] : [leaderIconBox(spot, k)]
  })
}

type Badged = readonly [name: Name, release: string]

function badgeBoxes(badged: readonly Badged[], { positions, k, minFontSize }: StageLayout): readonly Box[] {
  return badged.flatMap(([name, release]) => {
    const spot = positions.get(name)
    return spot === undefined ? [] : [releaseBadgeBox(release, spot, k, minFontSize)]
  })
}

const layouts = new MemoCache<StageLayout>(24)
const places = new MemoCache<StageLayoutPlan>(48)
const plans = new MemoCache<StageLayoutPlan>(48)

/**
 * Interpolates a plan from an earlier layout, moving links and member labels along with the members. `share` runs from
 * 0 to 1.
 */
export function interpolateStagePlan(
  from: StageLayout,
  plan: StageLayoutPlan,
  share: number,
): StageLayoutPlan {
  if (share >= 1) return plan
  const layout = interpolateLayout(from, plan.layout, share)
  const { positions } = layout
  const memberLabels = plan.memberLabels.map((memberLabel) => {
    const [home, now] = [
      plan.layout.positions.get(memberLabel.content.member),
      positions.get(memberLabel.content.member),
    ]
    const [dx, dy] = [(now?.x ?? 0) - (home?.x ?? 0), (now?.y ?? 0) - (home?.y ?? 0)]
    return {
      ...memberLabel,
      box: { ...memberLabel.box, x: memberLabel.box.x + dx, y: memberLabel.box.y + dy },
    }
  })
  return { ...plan, layout, memberLabels, links: buildStageLinks(layout) }
}

export function buildStaticMarks(input: StaticSceneParams, plan: StageLayoutPlan): readonly Mark[] {
  const { world, texts } = input
  const { layout } = plan
  const marks: Mark[] = [...buildBackgroundMarks(input, plan)]
  const hi = highestLogIndex(world)
  const userKeys = keysWrittenByUser(world)
  for (const member of world.members) {
    const spot = layout.positions.get(member.name)
    if (spot === undefined) continue
    const how = {
      userKeys,
      layers: plan.detail.layers,
      entryAt: input.entryAt,
      isHighRate: input.isHighRate,
      badge: getReleaseBadge(world, member.name),
    }
    const glyph = { member, hi, layout, texts, ...how }
    marks.push(...transformMarks(memberGlyphMarks(glyph), spot.x, spot.y, layout.k))
  }
  return [...marks, ...buildOverlayMarks(input, plan)]
}

/** Returns the keys that the user has written. */
export function keysWrittenByUser({ clients }: Pick<World, 'clients'>): readonly string[] {
  const user = clients.find(({ name }) => name === USER_CLIENT_NAME)
  return (user?.requests ?? []).flatMap(({ what }) => (what.verb === 'put' ? [what.key] : []))
}

/** Builds the marks below the members: minority shading, links, partition lines and client cards. */
export function buildBackgroundMarks(input: StaticSceneParams, plan: StageLayoutPlan): readonly Mark[] {
  const { world, texts, plannedGroups } = input
  const isFull = isFullDetail(plan.detail)
  // In the simplified view, shade the minority side only when the braces explain it.
  const braces =
    !isFull && plan.detail.layers.includes('brace') ? partitionBraceMarks(world, plan.layout, texts) : []
  const marks: Mark[] = [
    ...(isFull || braces.length > 0
      ? minorityShadingMarks(plan.layout, minoritySidePoints(world, plan.layout, plannedGroups))
      : []),
    ...(plan.detail.arrangement === 'abreast' ? neighborLinkMarks(world, plan.layout) : []),
    ...braces,
  ]
  const gone = new Set(world.members.filter(isRemovedMember).map(({ name }) => name))
  for (const link of isFull ? plan.links : [])
    if (!gone.has(link.a) && !gone.has(link.b)) marks.push(...networkLinkMarks(link, world.links))
  plan.layout.partitionLines.forEach((divider, i) =>
    marks.push(...partitionLineMarks(divider, i, plannedGroups !== null)),
  )
  for (const card of plan.cards) {
    const client = world.clients.find((one) => one.name === card.client)
    if (client === undefined) continue
    marks.push(...clientCardMarks(card, client, texts, plan.detail.layers))
    if (!isFull) marks.push(...requestLineMarks(card, client, world, plan))
  }
  return marks.sort((a, b) => a.z - b.z)
}

/**
 * Draws the line from a client to the member it last contacted, unless that member is down, the request timed out or
 * another member is in the way.
 */
function requestLineMarks(
  { box }: ClientCardPlacement,
  client: World['clients'][number],
  { members }: World,
  { layout }: StageLayoutPlan,
): readonly Mark[] {
  const request = client.requests.at(-1)
  const target = members.find(({ name }) => name === request?.to)
  const spot = layout.positions.get(request?.to ?? '')
  if (spot === undefined || target?.status === 'down' || request?.state === 'timeout') return []
  const line = clientToMemberLine(box, spot, layout.k)
  if (line === null) return []
  const isBehind = [...layout.positions].some(
    ([name, other]) => name !== target?.name && distanceToLine(other, line) < 76 * layout.k,
  )
  return isBehind ? [] : [clientToMemberLineMark(client.name, line)]
}

/** Builds the marks above everything else: member labels, the partition label, selection brackets and annotations. */
export function buildOverlayMarks(input: StaticSceneParams, plan: StageLayoutPlan): readonly Mark[] {
  const { texts, plannedGroups, selection, hover, highlights } = input
  const marks: Mark[] = plan.memberLabels.flatMap(memberLabelMarks)
  if (plan.partitionLabel !== null && plannedGroups === null)
    marks.push(...partitionLabelMarks(texts.partition, plan.partitionLabel.at, plan.partitionLabel.rotate))
  if (plan.note !== null) marks.push(...disabledRulesNoteMarks(plan.note))
  // Lessons describe violations in the caption instead.
  if (plan.detail.arrangement === undefined) marks.push(...violationMarks(input.world, plan.layout))
  if (!isFullDetail(plan.detail)) marks.push(...crashPreviewMarks(hover, input.world, plan.layout))
  else {
    marks.push(...emphasisMarks(selection, 'selected', plan))
    if (!isSameStageItem(selection, hover)) marks.push(...emphasisMarks(hover, 'linked', plan))
    marks.push(...highlightBracketMarks(highlights, input.world, plan, labelBox(plan)))
  }
  if (!isFullDetail(plan.detail)) {
    const boxes = plan.cards.map(({ box }) => box)
    marks.push(...layerCalloutMarks(input.world, plan.layout, plan.detail, boxes, texts, input.entryAt))
  }
  if (plan.detail.explains !== undefined || !isFullDetail(plan.detail))
    marks.push(
      ...annotationMarks(input.world, plan.detail, labelSpaceOf(plan, input.world), texts, input.entryAt),
    )
  return marks.sort((a, b) => a.z - b.z)
}

/** Returns the boxes and message routes that an annotation must avoid. */
function labelSpaceOf(plan: StageLayoutPlan, { clients, members }: World): LabelPlacementConstraints {
  const { layout, cards, links } = plan
  const requestLines = cards.flatMap(({ client, box }) => {
    const spot = layout.positions.get(clients.find(({ name }) => name === client)?.requests.at(-1)?.to ?? '')
    return (spot === undefined ? null : clientToMemberLine(box, spot, layout.k)) ?? []
  })
  // Followers do not message each other.
  const senders = members.filter(({ role }) => role !== 'follower').map(({ name }) => name)
  const ways = links.filter(({ a, b }) => senders.includes(a) || senders.includes(b)).map(({ line }) => line)
  return { layout, taken: takenBoxes(plan), lines: [...ways, ...requestLines] }
}

function takenBoxes({
  memberLabels,
  cards,
  leaders,
  layout,
  partitionLabel,
}: StageLayoutPlan): readonly Box[] {
  return [
    ...memberLabels.map((memberLabel) => memberLabel.box),
    ...cards.map((card) => card.box),
    ...leaderIconBoxes(leaders, layout),
    ...layout.reserved,
    ...(partitionLabel === null ? [] : [partitionLabel.covers]),
  ]
}

export function buildMovingMarks(input: MovingSceneParams, plan: StageLayoutPlan): readonly Mark[] {
  const { world, at, electionMicros, texts } = input
  const { layout } = plan
  const marks: Mark[] = []
  for (const member of world.members) {
    const spot = layout.positions.get(member.name)
    if (spot === undefined || isRemovedMember(member)) continue
    const timer = electionTimerMarks(member, at, electionMicros, plan.detail.layers)
    marks.push(...transformMarks(timer, spot.x, spot.y, layout.k))
  }
  const flying = toFlightDrawParams(input, plan)
  if (isFullDetail(plan.detail))
    marks.push(...inFlightMessageMarks(filterFlightsForCaption(input, flying.labeledIds), flying))
  else {
    const down = world.members.filter(({ status }) => status === 'down').map(({ name }) => name)
    const first = {
      ...flying,
      detail: plan.detail,
      clients: world.clients,
      down,
      candidates: world.members.filter(({ role }) => role.endsWith('candidate')).map(({ name }) => name),
      entryAt: input.entryAt ?? EMPTY_ENTRY_LOOKUP,
      partitionLabel: plan.partitionLabel?.covers ?? null,
    }
    marks.push(...simpleFlightMarks(input.flights, first))
  }
  for (const card of plan.cards) {
    const client = world.clients.find((one) => one.name === card.client)
    if (client !== undefined)
      marks.push(...pendingRequestMarks(card, client, Math.min(at, world.clientsUntil ?? at), texts))
  }
  // Messages in the simplified view carry text and get no brackets.
  if (!isFullDetail(plan.detail)) return marks.sort((a, b) => a.z - b.z)
  const highlighted = (input.highlights?.targets ?? []).filter(
    (target) => !isSameStageItem(target, input.selection),
  )
  for (const [target, emphasis] of [
    [input.selection, 'selected'],
    [input.hover, 'linked'],
    ...highlighted.map((target) => [target, 'lit'] as const),
  ] as const) {
    if (target?.kind !== 'message' || (emphasis === 'linked' && isSameStageItem(target, input.selection)))
      continue
    const flight = input.flights.find((one) => one.id === target.id)
    const point =
      flight !== undefined && isFlightVisible(flight, flying) ? flightPosition(flight, flying) : null
    if (point !== null)
      marks.push(messageSelectionBrackets(target.id, point, messageGlyphScale(layout.k), emphasis))
  }
  return marks.sort((a, b) => a.z - b.z)
}

/** Filters out messages that are irrelevant to the current caption, except selected or highlighted ones. */
export function filterFlightsForCaption(
  { flights, highlights, entryAt, at, world }: MovingSceneParams,
  named: ReadonlySet<number>,
): readonly Flight[] {
  if (highlights === null || entryAt === undefined) return flights
  // A message sent at this exact moment may belong to the next caption.
  const meant = flights.filter(({ id }) => named.has(id)).map(({ type }) => type)
  return flights.filter(
    (one) =>
      named.has(one.id) ||
      ((one.sent.at < at || meant.includes(one.type)) &&
        isFlightRelevantToCaption(one, at, world.members, entryAt)),
  )
}

/** Builds the input for positioning and drawing messages. Used by both the renderers and hit testing. */
export function toFlightDrawParams(input: MovingSceneParams, plan: StageLayoutPlan): FlightDrawParams {
  const { layout } = plan
  const named = [input.selection, input.hover, ...(input.highlights?.targets ?? [])].flatMap((target) =>
    target?.kind === 'message' ? [target.id] : [],
  )
  return {
    at: input.at,
    k: layout.k,
    positions: layout.positions,
    cards: new Map(plan.cards.map((card) => [card.client, card.box])),
    partitionLines: layout.partitionLines,
    taken: takenBoxes(plan),
    size: layout.size,
    viewMs: input.viewMs,
    labeledIds: new Set(named),
    // Hide message labels while an annotation is shown, since they could collide with it.
    texts: plan.detail.explains === undefined ? input.texts : { ...input.texts, flight: () => '' },
  }
}

/** Draws a faint crash mark on the hovered member, previewing what a click would do. */
function crashPreviewMarks(
  hover: SelectableStageItem | null,
  { members }: World,
  { positions, k }: StageLayout,
): readonly Mark[] {
  const member = hover?.kind === 'member' ? members.find(({ name }) => name === hover.member) : undefined
  const spot = positions.get(member?.name ?? '')
  if (member === undefined || spot === undefined || member.status === 'down') return []
  return transformMarks([{ ...crashedMemberMark(`press:${member.name}`), opacity: 0.4 }], spot.x, spot.y, k)
}

function emphasisMarks(
  target: SelectableStageItem | null,
  emphasis: SelectionBracketReason,
  plan: StageLayoutPlan,
): readonly Mark[] {
  return target === null
    ? []
    : selectionBracketMarks(target, emphasis, plan.layout, plan.links, plan.cards, labelBox(plan))
}

function labelBox({ partitionLabel }: StageLayoutPlan): Box | null {
  return partitionLabel === null ? null : inflateBox(partitionLabel.box, 3)
}

export function isSameStageItem(a: SelectableStageItem | null, b: SelectableStageItem | null): boolean {
  return a !== null && b !== null && JSON.stringify(a) === JSON.stringify(b)
}
