/**
 * The visual layers of the stage, in the order in which a beginner meets them. A member is always a disc, and each
 * layer adds a part to it in a fixed position.
 *
 * - `list`: the applied keys, and writes in flight
 * - `value`: the keys with their values
 * - `client`: who sent a write, and the response
 * - `ballot`: vote requests and responses; `votes`: the same, plus a ring that counts them
 * - `name`, `timer`, `crown` (the leader icon), `heartbeat`
 * - `log`: the log, as a ring of entries around its member
 * - `memory`: entries are hatched; `disk`: until they are on disk; `commit`: and filled once committed
 * - `brace`: the size of each side of a partition, and which can proceed; `time`: a timeline of leaders
 * - `term`: term colors and numbers
 * - `instrument`: everything else (links, disks, ticks, member labels, all messages)
 */
export const STAGE_LAYERS = [
  'list',
  'value',
  'client',
  'name',
  'timer',
  'ballot',
  'votes',
  'crown',
  'heartbeat',
  'log',
  'memory',
  'disk',
  'commit',
  'brace',
  'time',
  'term',
  'instrument',
] as const
export type StageLayer = (typeof STAGE_LAYERS)[number]

/**
 * Parts of the full member glyph that appear only at times and that no caption requests. A story explains each when it
 * first appears. `snapshot` is the gray band that replaces compacted entries, `check` the arc of a leader that hears no
 * majority, and `founding` the entries of term 1.
 */
export const MEMBER_GLYPH_DETAILS = ['snapshot', 'check', 'founding'] as const

/** A part of the stage that a callout can point to and explain. */
export type CalloutTarget = StageLayer | (typeof MEMBER_GLYPH_DETAILS)[number]

/** The layers that the stage shows. `named` is the most recently added layer, which gets a label, or null. */
export interface StageDetailLevel {
  readonly layers: readonly StageLayer[]
  readonly named: StageLayer | null
  /** In a story, the part of the stage that a callout explains. */
  readonly explains?: CalloutTarget
  /** How a lesson arranges the members. By default they are drawn as large as possible. */
  readonly arrangement?: MemberArrangement
}

/**
 * A member layout for lessons. `abreast` puts up to three in a row, so that braces can count them; `apart` leaves room
 * for messages.
 */
export type MemberArrangement = 'abreast' | 'apart'

/** The detail level with every layer, for experienced users. */
export const FULL_DETAIL_LEVEL: StageDetailLevel = { layers: STAGE_LAYERS, named: null }

/** The detail level for first-time users: only each member's key list and the clients. */
export const BEGINNER_DETAIL_LEVEL: StageDetailLevel = { layers: ['list', 'client'], named: null }

/** Returns whether a detail level shows every layer. */
export function isFullDetail({ layers }: Pick<StageDetailLevel, 'layers'>): boolean {
  return layers.includes('instrument')
}
