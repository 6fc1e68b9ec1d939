import { textOf } from '../../base/bytes.ts'
import { hexOf, type Id64 } from '../../base/id64.ts'
import type { ApiResponse, RangeResponse } from '../../model/pb/rpcpb.ts'
import type { ClientRequest, GetRequest, TxnRequest } from '../../model/input/client-request.ts'
import { isThere } from '../../model/releases/releases.ts'
import type { CommandSpec } from './command-spec.ts'
import { execute } from './execute.ts'
import { answered, type Invocation } from './invocation.ts'
import {
  callOne,
  close,
  EXIT_ERROR,
  ExitError,
  Interrupted,
  listen,
  open,
  type Effect,
  type Heard,
  type Program,
  type Resumed,
} from './program.ts'

/** `lock` and `elect` are made of leases, keys and watches, as clientv3's package concurrency: the server knows nothing of them. */

export const LOCK: CommandSpec = {
  use: 'lock <lockname> [exec-command arg1 arg2 ...]',
  short: 'Acquires a named lock',
  group: 'Concurrency commands',
  flags: [{ name: 'ttl', type: 'int', zero: '10', help: 'timeout for session' }],
  run: lock,
}

export const ELECT: CommandSpec = {
  use: 'elect <election-name> [proposal]',
  short: 'Observes and participates in leader election',
  group: 'Concurrency commands',
  flags: [{ name: 'listen', short: 'l', type: 'truth', help: 'observation mode' }],
  run: elect,
}

const SECOND = 1_000_000
const LOCK_TTL = 10
const SESSION_TTL = 60

type Step<T> = Generator<Effect, T, Resumed>

/** A lease that is kept while the command runs. */
interface Session {
  readonly lease: Id64
  readonly ttl: number
  readonly stream: number
  /** Its lease is not renewed any more. */
  isLost: boolean
}

/** A key in the queue of its prefix: whose was created first has the lock, or leads. */
interface Place {
  readonly prefix: string
  readonly key: string
  readonly revision: number
}

function* lock(line: Invocation): Program {
  const [name, ...command] = line.args
  if (name === undefined) {
    return line.badArgs('lock takes a lock name argument and an optional command to execute')
  }
  line.checkFormat()
  const ttl = line.flags.has('ttl') ? line.int('ttl') : LOCK_TTL
  const session = yield* begin(line, ttl > 0 ? ttl : SESSION_TTL)
  const place = yield* enqueue(line, session, name, '')
  const leave = function* (): Step<void> {
    yield* ask(line, { verb: 'del', key: place.key })
  }
  const waited = yield* waitTurn(line, session, place, leave)
  if (waited && isThere({ since: '3.5' }, line.shell.release)) {
    const mine = yield* ask(line, getOf(place.key))
    if (mine.kind === 'range' && mine.kvs.length === 0)
      throw new ExitError(EXIT_ERROR, 'mutex: session is expired')
  }
  if (command.length > 0) {
    const variables = [
      ['ETCD_LOCK_KEY', place.key],
      ['ETCD_LOCK_REV', String(place.revision)],
    ] as const
    line.shell.out(execute(command, new Map(variables)))
    yield* leave()
    return 0
  }
  const own = yield* ask(line, getOf(place.key))
  if (own.kind === 'range' && own.kvs.length === 0) throw new ExitError(EXIT_ERROR, 'lock lost on init')
  line.print(own)
  return yield* hold(session, leave, 'session expired')
}

function* elect(line: Invocation): Program {
  const [name = '', proposal, more] = line.args
  if (line.args.length === 0 || more !== undefined) {
    return line.badArgs('elect takes one election name argument and an optional proposal argument')
  }
  const listens = line.on('listen')
  if (proposal === undefined && !listens) return line.badArgs('no proposal argument but -l not set')
  if (proposal !== undefined && listens) return line.badArgs('proposal given but -l is set')
  line.checkFormat()
  const session = yield* begin(line, SESSION_TTL)
  if (proposal === undefined) return yield* observe(line, session, `${name}/`)
  const place = yield* enqueue(line, session, name, proposal)
  const resign = function* (): Step<void> {
    const isOwn = {
      target: 'CREATE',
      key: place.key,
      result: 'EQUAL',
      value: String(place.revision),
    } as const
    yield* ask(line, {
      verb: 'txn',
      compare: [isOwn],
      success: [{ verb: 'del', key: place.key }],
      failure: [],
    })
  }
  yield* waitTurn(line, session, place, resign)
  line.print(yield* ask(line, getOf(place.key)))
  return yield* hold(session, resign, 'elect: session expired')
}

function* ask(line: Invocation, request: ClientRequest): Step<ApiResponse> {
  return answered(yield* callOne(line.patientCallOf(request)))
}

function* begin(line: Invocation, ttl: number): Step<Session> {
  const granted = yield* ask(line, { verb: 'lease-grant', ttl, id: '0' })
  if (granted.kind !== 'lease-grant') throw new ExitError(EXIT_ERROR, 'no lease')
  const { id: lease } = granted
  const stream = yield* open(line.callOf({ verb: 'lease-keep-alive', id: hexOf(lease), once: false }))
  return { lease, ttl: granted.ttl, stream, isLost: false }
}

const getOf = (key: string): GetRequest => ({ verb: 'get', key, serializable: false })

/** Of all keys with the prefix, the one that was created first or last. */
const endOf = (prefix: string, sortOrder: 'ASCEND' | 'DESCEND'): GetRequest => ({
  ...getOf(prefix),
  span: { kind: 'prefix' },
  limit: 1,
  sortOrder,
  sortTarget: 'CREATE',
})

/** Puts the session's key, unless it is there already. */
function* enqueue(line: Invocation, { lease }: Session, name: string, value: string): Step<Place> {
  const prefix = `${name}/`
  const key = `${prefix}${hexOf(lease)}`
  const request: TxnRequest = {
    verb: 'txn',
    compare: [{ target: 'CREATE', key, result: 'EQUAL', value: '0' }],
    success: [{ verb: 'put', key, value, lease: hexOf(lease) }],
    failure: [getOf(key)],
  }
  const done = yield* ask(line, request)
  const [found] = done.kind === 'txn' ? done.responses : []
  const before = found?.kind === 'range' ? found.kvs[0]?.createRevision : undefined
  return { prefix, key, revision: before ?? ('header' in done ? done.header.revision : 0) }
}

/**
 * Until no key is left that was created before, also when the own lease runs out meanwhile; whether there was one. `leave`: what somebody
 * does who does not want to wait any more.
 */
function* waitTurn(
  line: Invocation,
  session: Session,
  { prefix, revision }: Place,
  leave: () => Step<void>,
): Step<boolean> {
  try {
    for (let waited = false; ; waited = true) {
      const before = yield* ask(line, { ...endOf(prefix, 'DESCEND'), maxCreateRevision: revision - 1 })
      const [last] = before.kind === 'range' ? before.kvs : []
      if (last === undefined || before.kind !== 'range') return waited
      const watched = yield* watchFrom(line, textOf(last.key), before.header.revision)
      while (!isDeleted(yield* heardOf(session, null)));
      yield* close(watched)
    }
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error
    yield* leave()
    throw new ExitError(EXIT_ERROR, 'context canceled')
  }
}

function* watchFrom(line: Invocation, key: string, revision: number, isPrefix = false): Step<number> {
  const span = isPrefix ? { span: { kind: 'prefix' } as const } : {}
  return yield* open(
    line.callOf({ verb: 'watch', key, ...span, revision, prevKv: false, filters: [], progressNotify: false }),
  )
}

function isDeleted(heard: Heard): boolean {
  return (
    heard.kind === 'item' &&
    heard.response.kind === 'watch' &&
    heard.response.events.some(({ type }) => type === 'DELETE')
  )
}

/** What comes next beside the renewals of the lease. Ends the command with `lost` when that is gone; with null it goes on. */
function* heardOf(session: Session, lost: string | null): Step<Heard> {
  const { stream, ttl } = session
  for (;;) {
    if (session.isLost && lost !== null) throw new ExitError(EXIT_ERROR, lost)
    const heard = yield* listen(false, ttl * SECOND)
    if (heard.kind === 'line' || (heard.kind !== 'silence' && heard.stream !== stream)) return heard
    const isKept =
      heard.kind === 'item' && heard.response.kind === 'lease-keep-alive' && heard.response.ttl > 0
    if (isKept || session.isLost) continue
    session.isLost = true
    yield* close(stream)
  }
}

/** Until Ctrl-C, which gives up what is held. */
function* hold(session: Session, leave: () => Step<void>, lost: string): Program {
  try {
    for (;;) yield* heardOf(session, lost)
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error
    yield* leave()
    return 0
  }
}

/** Prints who leads, and whom others follow later. */
function* observe(line: Invocation, session: Session, prefix: string): Program {
  const lost = 'elect: observer lost'
  try {
    for (;;) {
      let leader = yield* ask(line, endOf(prefix, 'ASCEND'))
      if (leader.kind !== 'range') return 0
      if (leader.kvs.length === 0) leader = yield* firstPut(line, session, prefix, leader.header.revision)
      const [kv] = leader.kvs
      line.print({ ...leader, more: false, count: 0 })
      const watched = yield* watchFrom(line, textOf(kv?.key ?? new Uint8Array(0)), leader.header.revision + 1)
      for (let gone = false; !gone;) {
        const heard = yield* heardOf(session, lost)
        gone = isDeleted(heard)
        for (const response of putsOf(heard)) line.print(response)
      }
      yield* close(watched)
    }
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error
    return 0
  }
}

function* firstPut(
  line: Invocation,
  session: Session,
  prefix: string,
  revision: number,
): Step<RangeResponse> {
  const watched = yield* watchFrom(line, prefix, revision, true)
  for (;;) {
    const [first] = putsOf(yield* heardOf(session, 'elect: observer lost'))
    if (first === undefined) continue
    yield* close(watched)
    const at = first.kvs[0]?.modRevision ?? revision
    return { ...first, header: { ...first.header, revision: at } }
  }
}

/** The puts of a watch's answer, each as the answer to a get. */
function putsOf(heard: Heard): readonly RangeResponse[] {
  if (heard.kind !== 'item' || heard.response.kind !== 'watch') return []
  const { header, events } = heard.response
  return events
    .filter(({ type }) => type === 'PUT')
    .map(({ kv }) => ({ kind: 'range', header, kvs: [kv], more: false, count: 0 }))
}
