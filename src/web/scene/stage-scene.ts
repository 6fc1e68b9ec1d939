import { ownHalves } from '../../model/protocol/view/halves.ts'
import { reachedBy } from '../../model/protocol/view/reach.ts'
import type { Flight, MemberView, World } from '../../model/protocol/view/world.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import { READER } from '../../model/input/client-name.ts'
import { braceMarks, cableMarks } from './braces.ts'
import { calloutMarks } from './callouts.ts'
import { cutsMark, needleAngle } from './dial.ts'
import { firstFlights } from './first-flights.ts'
import { flightMarks, isSeen, type FlightInput } from './flights.ts'
import { boxAround, boxPath, distanceToLine, grown, type Box, type Point } from './geometry.ts'
import { meaningMarks } from './meanings.ts'
import { Memo } from './memo.ts'
import { layoutBetween, layoutStage, type StageLayout } from './layout.ts'
import { isWorthTelling, type Light } from './light.ts'
import { litMarks } from './lit-marks.ts'
import { linkMarks, linksOf, type Link } from './links.ts'
import { placed, shape, type Mark } from './mark.ts'
import { highestIndex, isRemoved, memberMarks } from './member-dial.ts'
import { badgeBox, badgeOf } from './release-badge.ts'
import type { LabelRoom } from './place-label.ts'
import { placePlates, plateMarks, plateRoom, worded, type Plate, type PlateWords } from './plates.ts'
import { dockPorts, portMarks, portRoom, waitMarks, type Port } from './ports.ts'
import { crownBox, timerMarks, type TimedMember } from './ring.ts'
import type { StageSize } from './free-space.ts'
import { placeRuleNote, ruleNoteMarks, type RuleNote } from './rule-note.ts'
import { type MovingTexts, type SceneTexts } from './scene-texts.ts'
import { messageBrackets, targetMarks, type Emphasis, type StageTarget } from './selection.ts'
import { NO_ENTRIES, type EntryAt } from './entry-at.ts'
import { isWhole, type Shown } from '../../model/protocol/view/signs.ts'
import { flightPoint, glyphScale } from './tracks.ts'
import { askedLine, askedMark, spokenClients } from './word-card.ts'
import { wallLabel, wallLabelSpot, wallMarks, weakGround, type WallLabel } from './walls.ts'

/** What the still half of the stage is drawn from. */
export interface StillInput {
  readonly world: World
  readonly size: StageSize
  /** Boxes that the page's own buttons cover. */
  readonly reserved: readonly Box[]
  /** Groups of a partition that is only being planned; null draws the network as it is. */
  readonly planned: readonly (readonly Name[])[] | null
  readonly selection: StageTarget | null
  readonly hover: StageTarget | null
  readonly light: Light | null
  /** Over 30 new entries a viewer's second. */
  readonly rush: boolean
  /** How much of the cluster is drawn. */
  readonly shown: Shown
  readonly entryAt: EntryAt
  readonly texts: SceneTexts
}

/** Of a world what moves with the playhead. */
export interface MovingWorld {
  readonly members: readonly TimedMember[]
  readonly clients: World['clients']
  /** For whoever draws later than he was told: clients are so up to then, and wait no longer as far as he knows. */
  readonly clientsUntil?: SimMicros
}

/** What the moving half needs beside the still one's plan. */
export interface MovingInput {
  readonly world: MovingWorld
  readonly flights: readonly Flight[]
  readonly at: SimMicros
  readonly electionMicros: SimMicros
  readonly viewMs: (at: SimMicros) => number
  readonly selection: StageTarget | null
  readonly hover: StageTarget | null
  readonly light: Light | null
  /** Asked while only some signs are drawn. */
  readonly entryAt?: EntryAt
  readonly texts: MovingTexts
}

export type StageInput = StillInput & MovingInput

/** Everything that has a place, before anything is drawn. */
export interface StagePlan {
  readonly layout: StageLayout
  readonly links: readonly Link[]
  readonly ports: readonly Port[]
  readonly plates: readonly Plate[]
  /** Leaders: nothing is written over a crown. */
  readonly crowned: readonly Name[]
  readonly label: WallLabel | null
  readonly note: RuleNote | null
  readonly shown: Shown
}

/** A moment of the cluster as one flat list, still and moving, in painting order. */
export function stageScene(input: StageInput): readonly Mark[] {
  return drawnScene(input, planStage(input))
}

/** The same from a plan that stands, as one that is on its way to another. */
export function drawnScene(input: StageInput, plan: StagePlan): readonly Mark[] {
  return [...stillMarks(input, plan), ...movingScene(input, plan)].sort((a, b) => a.z - b.z)
}

/** Where everything goes. Asked at every event; answered anew only when something has to move. */
export function planStage(input: StillInput): StagePlan {
  const { world, planned, texts, shown } = input
  const whole = isWhole(shown)
  const size = {
    ...input.size,
    ...(!whole && { bare: true }),
    ...(shown.stand !== undefined && { stand: shown.stand }),
    ...(whole && world.clients.length === 0 && { portless: true }),
  }
  const clients = whole ? world.clients : spokenClients(world, size, shown)
  const note = placeRuleNote(texts.rulesOff, size, input.reserved)
  const reserved = note === null ? input.reserved : [...input.reserved, note.box]
  const members = world.members.map((member) => member.name)
  const ask = { members, groups: planned ?? world.links.groups, size, reserved }
  const place = JSON.stringify(ask)
  const layout = layouts.of(place, () => layoutStage(ask))
  const words = whole ? plateWords(world, layout, texts) : []
  const rows = clients.map(portRoom)
  const crowned = world.members.filter(wearsCrown).map(({ name }) => name)
  const badged = members.flatMap((name): readonly Badged[] => {
    const badge = badgeOf(world, name)
    return badge === null ? [] : [[name, badge.release]]
  })
  const room = JSON.stringify([
    place,
    words.map(plateRoom),
    rows,
    crowned,
    badged,
    texts.wall,
    note?.words,
    shown,
  ])
  const plan = places.of(room, () => {
    const links = linksOf(layout)
    const ports = dockPorts(layout, clients)
    const boxes = [
      ...ports.map((port) => port.box),
      ...crownBoxes(crowned, layout),
      ...badgeBoxes(badged, layout),
    ]
    const lines = links.map((link) => link.line)
    const plates = placePlates(words, layout, boxes, lines)
    const taken = [...reserved, ...boxes, ...plates.map((plate) => plate.box)]
    return {
      layout,
      links,
      ports,
      plates,
      crowned,
      note,
      shown,
      // On a narrow stage the braces have its place.
      label:
        !whole && shown.signs.includes('brace') && size.width < 560
          ? null
          : wallLabelSpot(texts.wall, layout, taken),
    }
  })
  return plans.of(JSON.stringify([room, words]), () => ({
    ...plan,
    plates: plan.plates.map((plate) => worded(plate, words)),
  }))
}

function wearsCrown(member: MemberView): boolean {
  return member.role === 'leader' && member.status !== 'down' && !isRemoved(member)
}

function crownBoxes(crowned: readonly Name[], { spots, k }: StageLayout): readonly Box[] {
  return crowned.flatMap((name) => {
    const spot = spots.get(name)
    return spot === undefined ? [] : [crownBox(spot, k)]
  })
}

type Badged = readonly [name: Name, release: string]

function badgeBoxes(badged: readonly Badged[], { spots, k, letters }: StageLayout): readonly Box[] {
  return badged.flatMap(([name, release]) => {
    const spot = spots.get(name)
    return spot === undefined ? [] : [badgeBox(release, spot, k, letters)]
  })
}

const layouts = new Memo<StageLayout>(24)
const places = new Memo<StagePlan>(48)
const plans = new Memo<StagePlan>(48)

/** The same plan with its members part of the way from where they stood: links, plates and dials go along. */
export function planBetween(from: StageLayout, plan: StagePlan, share: number): StagePlan {
  if (share >= 1) return plan
  const layout = layoutBetween(from, plan.layout, share)
  const { spots } = layout
  const plates = plan.plates.map((plate) => {
    const [home, now] = [plan.layout.spots.get(plate.words.member), spots.get(plate.words.member)]
    const [dx, dy] = [(now?.x ?? 0) - (home?.x ?? 0), (now?.y ?? 0) - (home?.y ?? 0)]
    return { ...plate, box: { ...plate.box, x: plate.box.x + dx, y: plate.box.y + dy } }
  })
  return { ...plan, layout, plates, links: linksOf(layout) }
}

export function stillMarks(input: StillInput, plan: StagePlan): readonly Mark[] {
  const { world, texts } = input
  const { layout } = plan
  const marks: Mark[] = [...groundScene(input, plan)]
  const hi = highestIndex(world)
  const own = ownWords(world)
  for (const member of world.members) {
    const spot = layout.spots.get(member.name)
    if (spot === undefined) continue
    const how = {
      own,
      signs: plan.shown.signs,
      entryAt: input.entryAt,
      rush: input.rush,
      badge: badgeOf(world, member.name),
    }
    const dial = { member, hi, layout, texts, ...how }
    marks.push(...placed(memberMarks(dial), spot.x, spot.y, layout.k))
  }
  return [...marks, ...overScene(input, plan)]
}

/** Keys that the reader wrote. */
export function ownWords({ clients }: Pick<World, 'clients'>): readonly string[] {
  const reader = clients.find(({ name }) => name === READER)
  return (reader?.requests ?? []).flatMap(({ what }) => (what.verb === 'put' ? [what.key] : []))
}

/** What lies under the dials: the weak sides' ground, links, walls, ports. */
export function groundScene(input: StillInput, plan: StagePlan): readonly Mark[] {
  const { world, texts, planned } = input
  const whole = isWhole(plan.shown)
  // Among few signs the grey ground comes with the words that say what it means.
  const braces = !whole && plan.shown.signs.includes('brace') ? braceMarks(world, plan.layout, texts) : []
  const marks: Mark[] = [
    ...(whole || braces.length > 0 ? weakGround(plan.layout, weakSides(world, plan, planned)) : []),
    ...(plan.shown.stand === 'abreast' ? cableMarks(world, plan.layout) : []),
    ...braces,
  ]
  const gone = new Set(world.members.filter(isRemoved).map(({ name }) => name))
  for (const link of whole ? plan.links : [])
    if (!gone.has(link.a) && !gone.has(link.b)) marks.push(...linkMarks(link, world.links))
  plan.layout.walls.forEach((wall, i) => marks.push(...wallMarks(wall, i, planned !== null)))
  for (const port of plan.ports) {
    const client = world.clients.find((one) => one.name === port.client)
    if (client === undefined) continue
    marks.push(...portMarks(port, client, texts, plan.shown.signs))
    if (!whole) marks.push(...asks(port, client, world, plan))
  }
  return marks.sort((a, b) => a.z - b.z)
}

/** The line between a client and the server that it asked, unless there is none any more, or the answer never comes. */
function asks(
  { box }: Port,
  client: World['clients'][number],
  { members }: World,
  { layout }: StagePlan,
): readonly Mark[] {
  const request = client.requests.at(-1)
  const asked = members.find(({ name }) => name === request?.to)
  const spot = layout.spots.get(request?.to ?? '')
  if (spot === undefined || asked?.status === 'down' || request?.state === 'timeout') return []
  const line = askedLine(box, spot, layout.k)
  if (line === null) return []
  const isBehind = [...layout.spots].some(
    ([name, other]) => name !== asked?.name && distanceToLine(other, line) < 76 * layout.k,
  )
  return isBehind ? [] : [askedMark(client.name, line)]
}

/** What lies over everything: plates, the wall's name, the selection's brackets. */
export function overScene(input: StillInput, plan: StagePlan): readonly Mark[] {
  const { texts, planned, selection, hover, light } = input
  const marks: Mark[] = plan.plates.flatMap(plateMarks)
  if (plan.label !== null && planned === null)
    marks.push(...wallLabel(texts.wall, plan.label.at, plan.label.rotate))
  if (plan.note !== null) marks.push(...ruleNoteMarks(plan.note))
  // A lesson says in words what went wrong.
  if (plan.shown.stand === undefined) marks.push(...brokenMarks(input.world, plan.layout))
  if (!isWhole(plan.shown)) marks.push(...pressMarks(hover, input.world, plan.layout))
  else {
    marks.push(...emphasised(selection, 'selected', plan))
    if (!sameTarget(selection, hover)) marks.push(...emphasised(hover, 'linked', plan))
    marks.push(...litMarks(light, input.world, plan, labelBox(plan)))
  }
  if (!isWhole(plan.shown)) {
    const boxes = plan.ports.map(({ box }) => box)
    marks.push(...calloutMarks(input.world, plan.layout, plan.shown, boxes, texts, input.entryAt))
  }
  if (plan.shown.explains !== undefined || !isWhole(plan.shown))
    marks.push(...meaningMarks(input.world, plan.shown, roomOf(plan, input.world), texts, input.entryAt))
  return marks.sort((a, b) => a.z - b.z)
}

/** What a label has to keep clear of. */
function roomOf(plan: StagePlan, { clients, members }: World): LabelRoom {
  const { layout, ports, links } = plan
  const asked = ports.flatMap(({ client, box }) => {
    const spot = layout.spots.get(clients.find(({ name }) => name === client)?.requests.at(-1)?.to ?? '')
    return (spot === undefined ? null : askedLine(box, spot, layout.k)) ?? []
  })
  // Followers send nothing to each other.
  const talk = members.filter(({ role }) => role !== 'follower').map(({ name }) => name)
  const ways = links.filter(({ a, b }) => talk.includes(a) || talk.includes(b)).map(({ line }) => line)
  return { layout, taken: takenBoxes(plan), lines: [...ways, ...asked] }
}

function takenBoxes({ plates, ports, crowned, layout, label }: StagePlan): readonly Box[] {
  return [
    ...plates.map((plate) => plate.box),
    ...ports.map((port) => port.box),
    ...crownBoxes(crowned, layout),
    ...layout.reserved,
    ...(label === null ? [] : [label.covers]),
  ]
}

export function movingScene(input: MovingInput, plan: StagePlan): readonly Mark[] {
  const { world, at, electionMicros, texts } = input
  const { layout } = plan
  const marks: Mark[] = []
  for (const member of world.members) {
    const spot = layout.spots.get(member.name)
    if (spot === undefined || isRemoved(member)) continue
    const timer = timerMarks(member, at, electionMicros, plan.shown.signs)
    marks.push(...placed(timer, spot.x, spot.y, layout.k))
  }
  const flying = flightInput(input, plan)
  if (isWhole(plan.shown)) marks.push(...flightMarks(toldFlights(input, flying.named), flying))
  else {
    const down = world.members.filter(({ status }) => status === 'down').map(({ name }) => name)
    const first = {
      ...flying,
      shown: plan.shown,
      clients: world.clients,
      down,
      candidates: world.members.filter(({ role }) => role.endsWith('candidate')).map(({ name }) => name),
      entryAt: input.entryAt ?? NO_ENTRIES,
      wallLabel: plan.label?.covers ?? null,
    }
    marks.push(...firstFlights(input.flights, first))
  }
  for (const port of plan.ports) {
    const client = world.clients.find((one) => one.name === port.client)
    if (client !== undefined)
      marks.push(...waitMarks(port, client, Math.min(at, world.clientsUntil ?? at), texts))
  }
  // A message with a word on it needs no corners.
  if (!isWhole(plan.shown)) return marks.sort((a, b) => a.z - b.z)
  const lit = (input.light?.targets ?? []).filter((target) => !sameTarget(target, input.selection))
  for (const [target, emphasis] of [
    [input.selection, 'selected'],
    [input.hover, 'linked'],
    ...lit.map((target) => [target, 'lit'] as const),
  ] as const) {
    if (target?.kind !== 'message' || (emphasis === 'linked' && sameTarget(target, input.selection))) continue
    const flight = input.flights.find((one) => one.id === target.id)
    const point = flight !== undefined && isSeen(flight, flying) ? flightPoint(flight, flying) : null
    if (point !== null) marks.push(messageBrackets(target.id, point, glyphScale(layout.k), emphasis))
  }
  return marks.sort((a, b) => a.z - b.z)
}

/** While a sentence stands, what it cannot be about is left out, unless it is lit or selected. */
export function toldFlights(
  { flights, light, entryAt, at, world }: MovingInput,
  named: ReadonlySet<number>,
): readonly Flight[] {
  if (light === null || entryAt === undefined) return flights
  // What sets out at this very moment may belong to the next sentence.
  const meant = flights.filter(({ id }) => named.has(id)).map(({ type }) => type)
  return flights.filter(
    (one) =>
      named.has(one.id) ||
      ((one.sent.at < at || meant.includes(one.type)) && isWorthTelling(one, at, world.members, entryAt)),
  )
}

/** What flights are placed and drawn with, for painters and for whoever asks what lies under a finger. */
export function flightInput(input: MovingInput, plan: StagePlan): FlightInput {
  const { layout } = plan
  const named = [input.selection, input.hover, ...(input.light?.targets ?? [])].flatMap((target) =>
    target?.kind === 'message' ? [target.id] : [],
  )
  return {
    at: input.at,
    k: layout.k,
    spots: layout.spots,
    ports: new Map(plan.ports.map((port) => [port.client, port.box])),
    walls: layout.walls,
    taken: takenBoxes(plan),
    size: layout.size,
    viewMs: input.viewMs,
    named: new Set(named),
    // The meaning of a sign may stand where their names would.
    texts: plan.shown.explains === undefined ? input.texts : { ...input.texts, flight: () => '' },
  }
}

/** A leader whom no quorum of its own list of members can hear and answer. */
export function isCutOff(member: MemberView, world: World): boolean {
  if (member.role !== 'leader' || member.status !== 'running') return false
  const halves = ownHalves(member, world)
  const reached = reachedBy(member.name, world, halves)
  return halves.some(({ names, quorum }) => names.filter((name) => reached.includes(name)).length < quorum)
}

function plateWords(world: World, layout: StageLayout, texts: SceneTexts): readonly PlateWords[] {
  if (layout.detail === 'small') return []
  const hi = highestIndex(world)
  return world.members.flatMap((member) => {
    if (isRemoved(member))
      return [{ member: member.name, role: texts.role(member, false), facts: '', tall: false }]
    const cutOff = isCutOff(member, world)
    const halves = ownHalves(member, world)
    const [{ names, quorum }] = halves
    const own = { leader: world.cluster.leader, voters: names.length, quorum }
    const facts = texts.facts(member, reachedBy(member.name, world, halves).length, own)
    const tall = member.role !== 'follower' && member.status !== 'down'
    const role = texts.role(member, cutOff)
    if (layout.detail === 'full' && layout.size.hall !== true) {
      const unseen = member.commit > 0 && needleAngle(member.commit, hi) === null
      const all = unseen ? `${facts} · ${texts.commit(member.commit)}` : facts
      return [{ member: member.name, role, facts: all, tall }]
    }
    const plain = member.role === 'follower' && member.status === 'running' && !member.isLearner
    const stands = member.ballots !== null && facts !== ''
    if (plain) return []
    // On a phone one long line would reach across the ways of the messages that it speaks of.
    if (stands && layout.size.hall !== true) return [{ member: member.name, role, facts, tall }]
    return [{ member: member.name, role: stands ? `${role} · ${facts}` : role, facts: '', tall }]
  })
}

/** A point on each side of the one wall whose members are no quorum. */
function weakSides(world: World, plan: StagePlan, planned: StillInput['planned']): readonly Point[] {
  const groups = planned ?? world.links.groups
  if (groups?.length !== 2) return []
  const voters = new Set(world.members.filter((member) => member.isVoter).map((member) => member.name))
  const weak = groups.filter(
    (group) => group.filter((name) => voters.has(name)).length < world.cluster.quorum,
  )
  if (weak.length === 2) return []
  return weak.flatMap((group) => {
    const spot = group.map((name) => plan.layout.spots.get(name)).find((one) => one !== undefined)
    return spot === undefined ? [] : [spot]
  })
}

/** A crossed square on every member that a broken promise names: the only vermilion on the stage. */
function brokenMarks(world: World, layout: StageLayout): readonly Mark[] {
  const names = new Set(world.violations.flatMap((violation) => violation.members))
  return [...names].flatMap((name) => {
    const spot = layout.spots.get(name)
    if (spot === undefined) return []
    const side = 13 * Math.max(0.7, layout.k)
    const at = { x: spot.x + 58 * layout.k, y: spot.y - 58 * layout.k }
    const box = boxPath(boxAround({ x: 0, y: 0 }, 2 * side, 2 * side))
    const cross = `M${-side / 2} ${-side / 2}L${side / 2} ${side / 2}M${side / 2} ${-side / 2}L${-side / 2} ${side / 2}`
    return [
      shape(`violation:${name}`, box, { ...at, z: 72, fill: 'bad', stroke: 'bg0', width: 2 }),
      shape(`violation:${name}:cross`, cross, { ...at, z: 73, stroke: 'bg0', width: 3 }),
    ]
  })
}

/** What a press would do to a server, pale: the cuts of one that is down. */
function pressMarks(
  hover: StageTarget | null,
  { members }: World,
  { spots, k }: StageLayout,
): readonly Mark[] {
  const member = hover?.kind === 'member' ? members.find(({ name }) => name === hover.member) : undefined
  const spot = spots.get(member?.name ?? '')
  if (member === undefined || spot === undefined || member.status === 'down') return []
  return placed([{ ...cutsMark(`press:${member.name}`), opacity: 0.4 }], spot.x, spot.y, k)
}

function emphasised(target: StageTarget | null, emphasis: Emphasis, plan: StagePlan): readonly Mark[] {
  return target === null
    ? []
    : targetMarks(target, emphasis, plan.layout, plan.links, plan.ports, labelBox(plan))
}

function labelBox({ label }: StagePlan): Box | null {
  return label === null ? null : grown(label.box, 3)
}

export function sameTarget(a: StageTarget | null, b: StageTarget | null): boolean {
  return a !== null && b !== null && JSON.stringify(a) === JSON.stringify(b)
}
