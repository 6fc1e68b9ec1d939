/** The staging lines of version 1 of the story format, and the closest line of version 2 for each. */
import { getOwn } from '../base/get-own.ts'

/** The words of a line, without its comment. */
export type LineWords = readonly string[]

/** Returns the closest line, '' to drop the line, or null if it needs no migration or was never valid. */
type Migration = (args: LineWords) => string | null

const MIGRATIONS: Readonly<Record<string, Migration>> = {
  layers: migrateLayers,
  show: migrateShow,
  spotlight: migrateSpotlight,
  light: ([what = '']) => (['timers', 'quorum', 'log'].includes(what) ? '' : null),
  explain: (args) => getOwn(EXPLAIN_LINES, args.join(' ')) ?? null,
  messages: (args) => (args.join(' ') === 'all' ? `messages ${ALL_MESSAGES}` : null),
}

/** Returns today's form of a staging line that only version 1 accepted, or '' if there is none. Otherwise returns null. */
export function migrateStagingLine(verb: string, args: LineWords): string | null {
  return getOwn(MIGRATIONS, verb)?.(args) ?? null
}

const EXPLAIN_LINES = { log: '', memory: '', disk: '', commit: '', snapshot: '', check: 'explain timer' }

const ALL_MESSAGES =
  'request answer votes MsgProp MsgApp MsgAppResp MsgSnap MsgHeartbeat MsgHeartbeatResp MsgTransferLeader MsgTimeoutNow MsgReadIndex MsgReadIndexResp'

/** The layers of version 1 that each preset draws, from the simplest picture to the fullest. */
const PRESET_LAYERS = Object.entries({
  replicas: 'list client',
  leader: 'list client crown role read',
  heartbeats: 'crown role timer ballot heartbeat',
  votes: 'crown role timer ballot heartbeat list votes',
  terms: 'crown role timer ballot heartbeat list votes term decision',
  cluster: 'crown role timer ballot heartbeat list votes term decision client read',
  log: 'client crown read timer ballot votes term decision log quorum',
  paper: 'crown role ballot votes term link decision log quorum message index',
  all: 'client crown read role timer ballot heartbeat votes term link decision log quorum message index wal menu',
}).map(([preset, layers]) => ({ preset, layers: layers.split(' ') }))

/**
 * The cost of leaving out each layer of version 1, where drawing one too many costs 1. A caption may talk about any layer,
 * and an exercise may need the `menu`. Those that cost nothing are now always drawn, or gone.
 */
const OMISSION_COSTS: Readonly<Record<string, number>> = {
  ...{ name: 0, value: 0, memory: 0, disk: 0, commit: 0, brace: 0, time: 0 },
  ...{ link: 1, role: 2, read: 2, decision: 3, quorum: 3 },
  ...{ list: 6, client: 6, crown: 6, timer: 6, ballot: 6, heartbeat: 6, votes: 6, term: 6 },
  ...{ message: 6, index: 6, wal: 12, log: 20, menu: 100 },
}

function migrateLayers(args: LineWords): string | null {
  const isPreset = PRESET_LAYERS.some(({ preset }) => preset === args.join(' '))
  if (isPreset || args.length === 0 || !args.every((layer) => Object.hasOwn(OMISSION_COSTS, layer)))
    return null
  // The log was drawn in place of the keys.
  const wanted = [...new Set(args)].filter((layer) => layer !== 'list' || !args.includes('log'))
  const [nearest] = PRESET_LAYERS.map(({ preset, layers }) => ({
    preset,
    cost: wanted
      .filter((layer) => !layers.includes(layer))
      .reduce(
        (sum, layer) => sum + (OMISSION_COSTS[layer] ?? 0),
        layers.filter((layer) => !wanted.includes(layer)).length,
      ),
  })).toSorted((a, b) => a.cost - b.cost)
  return `layers ${nearest?.preset ?? 'all'}`
}

/** For each view, the parts after `with` that were renamed, or that it now draws by itself (''). */
const RENAMED_PARTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  inside: { replay: '', 'db-rows': '' },
  wal: { rotation: '', snapshot: 'db-marker', 'db-rows': 'db-marker' },
  revisions: { history: '' },
}

function migrateShow([view = '', ...rest]: LineWords): string | null {
  const split = rest.includes('with') ? rest.indexOf('with') : rest.length
  const [args, parts] = [rest.slice(0, split), rest.slice(split + 1)]
  const isServerLog = view === 'logs' && args.length === 1
  const name = isServerLog ? 'server-log' : (getOwn({ log: 'logs', nothing: 'cluster' }, view) ?? view)
  const renamed = getOwn(RENAMED_PARTS, view) ?? {}
  if (name === view && !parts.some((part) => Object.hasOwn(renamed, part))) return null
  const kept = new Set(parts.map((part) => getOwn(renamed, part) ?? part).filter((part) => part !== ''))
  return ['show', name, ...args, ...(kept.size > 0 ? ['with', ...kept] : [])].join(' ')
}

/** The parts of a close-up that a `spotlight` line could name. */
const CLOSE_UP_PARTS = ['history', 'db-rows', 'rotation', 'snapshot', 'purge', 'replay', 'db-file']

function migrateSpotlight(args: LineWords): string | null {
  if (args.join(' ') === 'off') return 'spotlight'
  if (!args.some((part) => part === 'countdowns' || CLOSE_UP_PARTS.includes(part))) return null
  const parts = args.filter((part) => !CLOSE_UP_PARTS.includes(part))
  return ['spotlight', ...parts.map((part) => (part === 'countdowns' ? 'timers' : part))].join(' ')
}

/** For each close-up, the parts that a spotlight featured and that `with` still adds. */
const FEATURED_PARTS: Readonly<Record<string, LineWords>> = {
  wal: ['snapshot', 'purge', 'replay', 'db-rows'],
  revisions: ['db-rows'],
}

/**
 * Adds `with` to the `show` lines of a block that drew more in version 1: by default, or because of the block's spotlight.
 * A caption may talk about those parts. Every other line is returned as the same object.
 */
export function restoreCloseUpParts(block: readonly LineWords[]): readonly LineWords[] {
  const spotlit = new Set(block.findLast(([verb]) => verb === 'spotlight'))
  return block.map((words) => {
    const [verb, view = '', ...args] = words
    if (verb !== 'show' || args.includes('with')) return words
    const parts = new Set(getOwn(FEATURED_PARTS, view)?.filter((part) => spotlit.has(part)))
    if (view === 'revisions' && args.length < 2 && !spotlit.has('history')) parts.add('db-rows')
    if (view === 'db' && !spotlit.has('db-file')) parts.add('db-tree')
    return parts.size === 0 ? words : [...words, 'with', ...parts]
  })
}
