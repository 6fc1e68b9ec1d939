/** Writes a step as a person would: commands, and waits for the states that the user saw, in place of times. */
import { encodeUtf8 } from '../../base/bytes.ts'
import { burstWrite } from '../../model/input/burst.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import { formatRequestAsEtcdctl } from '../../model/input/command-text.ts'
import type { Name } from '../../model/name.ts'
import { PLAYGROUND_START_POS } from '../../model/recording/default-recordings.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { formatLabTokens, tokenizeLabLine } from '../../story/script/lab-words.ts'
import { formatInputLine, markFailure } from './input-lines.ts'
import type { ObservedInput, ObservedRequest } from './observe-run.ts'

/** The inputs from the start of one user action to the start of the next. */
export interface ObservedAction {
  readonly inputs: readonly ObservedInput[]
  /** The console line that began it, if any. */
  readonly typed: string | undefined
  /** Its view, as a `show` line names it. */
  readonly shown: string
}

/** The most writes of one `write` line. */
const MAX_BURST = 99
/** Matches text that a condition can quote as it is. */
const PLAIN_WORDS = /^[\w ./-]{1,40}$/

/** A request that succeeds within this many microseconds has met no obstacle. */
const PROMPT_REPLY_MICROS = 300_000

/**
 * Returns the actions as if the user had waited for each prompt reply. In slow motion, a user often goes on once they
 * have seen a request's effect.
 */
export function awaitReplies(actions: readonly ObservedAction[]): readonly ObservedAction[] {
  const awaited = new Set<ObservedRequest>()
  return actions.map((action) => {
    const inputs = action.inputs.map((one, i, { length }) => {
      const ended = one.ended.filter((request) => !awaited.has(request))
      if (i < length - 1) return { ...one, ended }
      const open = action.inputs.flatMap(({ request, pos }) => {
        if (request?.reply?.status !== 'ok' || request.reply.id < one.settled.trace.length) return []
        return request.reply.at - pos.at < PROMPT_REPLY_MICROS ? request : []
      })
      for (const request of open) awaited.add(request)
      return { ...one, ended: [...ended, ...open] }
    })
    return { ...action, inputs }
  })
}

/**
 * Joins each request that etcd rejected right after another action to that action, such as a promotion that came too early.
 * The cluster settles between two steps, so in a step of its own, it would succeed.
 */
export function joinEarlyRequests(actions: readonly ObservedAction[]): readonly ObservedAction[] {
  return actions.reduce<readonly ObservedAction[]>((joined, action) => {
    const [previous, first] = [joined.at(-1), action.inputs[0]]
    const isEarly =
      previous?.shown === action.shown &&
      first?.request?.reply?.status === 'error' &&
      previous.inputs.some(({ pos }) => first.pos.at - pos.at < PROMPT_REPLY_MICROS)
    return isEarly
      ? joined.with(-1, { ...previous, inputs: [...previous.inputs, ...action.inputs], typed: undefined })
      : [...joined, action]
  }, [])
}

/** Returns an action's lines, or null if one of its inputs has none. `earlier` are all inputs before the action. */
export function formatReadableStep(
  { inputs, typed }: ObservedAction,
  earlier: readonly ObservedInput[],
  isOnPlayground: boolean,
): readonly string[] | null {
  const own = inputs.map((one) => formatInputLine(withOneEndpoint(one), isOnPlayground))
  if (typed !== undefined && own.includes(null)) {
    const tokens = tokenizeLabLine(typed)
    return tokens.ok ? formatWithWait(formatTypedLine(formatLabTokens(tokens.value), inputs), inputs) : null
  }
  const lines: string[] = []
  for (let i = 0; i < inputs.length;) {
    const { line, count } = findBurst(inputs.slice(i, i + MAX_BURST)) ?? { line: own[i], count: 1 }
    const next = inputs[i]
    if (line == null || next === undefined) return null
    const since = [...earlier, ...inputs.slice(0, i)].findLast(checksHealth)?.pos.at
    if (hasAwaitedHealth(next, since ?? (isOnPlayground ? PLAYGROUND_START_POS.at : 0)))
      lines.push('wait 5s  # etcd counts only connections that are this old')
    const waitedMs = Math.round((next.pos.at - (inputs[i - 1] ?? next).pos.at) / 1000)
    if (next.input.kind === 'campaign' && waitedMs > 0)
      lines.push(`wait ${waitedMs}ms  # until the voters stop expecting their leader`)
    lines.push(...formatWithWait(line, inputs.slice(i, i + count)))
    i += count
  }
  return lines
}

/** Returns a console line without its `&`, and with the members that it went to if they were several. */
function formatTypedLine(typed: string, inputs: readonly ObservedInput[]): string {
  const line = typed.replace(/ &$/, '')
  const targets = new Set(
    inputs.flatMap(({ input }) => (input.kind === 'client' ? input.to.slice(0, 1) : [])),
  )
  return targets.size < 2 || /--(endpoints|cluster)/.test(line)
    ? line
    : line.replace('etcdctl', `etcdctl --endpoints=${[...targets].join(',')}`)
}

/** The console lists every running member as an endpoint. This picks the leader, unless another member could respond differently. */
function withOneEndpoint(observed: ObservedInput): ObservedInput {
  const { input, before, request } = observed
  if (input.kind !== 'client' || input.to.length === 1) return observed
  const leader = before.leader()?.name
  const isAnyFine =
    leader !== undefined &&
    request?.reply?.status === 'ok' &&
    input.to.every((name) => !before.links.isCut(leader, name))
  return { ...observed, input: { ...input, to: isAnyFine ? [leader] : input.to.slice(0, 1) } }
}

/** Returns the `write` line that sends the first `count` of these inputs, or null if they begin with no burst. */
function findBurst(
  inputs: readonly ObservedInput[],
): { readonly line: string; readonly count: number } | null {
  const first = inputs[0]?.request?.what
  if (first?.verb !== 'put') return null
  for (const bytes of [null, first.value.length]) {
    const other = inputs.findIndex((one) => !isBurstWrite(one, bytes))
    const count = other < 0 ? inputs.length : other
    if (count > 1)
      return { line: bytes === null ? `write ${count}` : `write ${count} of ${bytes} bytes`, count }
  }
  return null
}

function isBurstWrite({ input, before }: ObservedInput, bytes: number | null): boolean {
  return (
    input.kind === 'client' &&
    input.client === USER_CLIENT_NAME &&
    before.leader() !== null &&
    formatRequestAsEtcdctl(input.request) === formatRequestAsEtcdctl(burstWrite(before.requestCount, bytes))
  )
}

function checksHealth({ request }: ObservedInput): boolean {
  return request?.what.verb === 'member-add' || request?.what.verb === 'member-remove'
}

/** Returns whether a membership change relies on a connection that reached etcd's health interval after `since`. */
function hasAwaitedHealth(observed: ObservedInput, since: number): boolean {
  const { input, before, pos } = observed
  if (input.kind !== 'client' || !checksHealth(observed)) return false
  const [contact = ''] = input.to
  return before.members.some(({ name, membershipStatus }) => {
    const healthyAt = name === contact ? null : before.connectionHealthyAt(contact, name)
    return membershipStatus === 'voter' && healthyAt !== null && healthyAt > since && healthyAt <= pos.at
  })
}

/** Returns the line of some consecutive inputs, and a `wait until` for whatever happened between them and the next. */
function formatWithWait(line: string, inputs: readonly ObservedInput[]): readonly string[] {
  const last = inputs.at(-1)
  if (last === undefined) return []
  const { request, ended, after, settled } = last
  const isCommand = request !== undefined && !line.startsWith('write ')
  const states = [...listLeaderChanges(after, settled), ...listMemberChanges(last), ...listExpiredKeys(last)]
  // A command waits for its own reply, unless a `wait until` follows it.
  const latest = ended.at(-1)
  const isAwaited = latest === request && states.length === 0 && (isCommand || latest?.reply?.status === 'ok')
  // A prompt rejection arrives before the states that follow it.
  const isImplied =
    states.length > 0 &&
    latest?.reply?.status === 'error' &&
    latest.reply.at - last.pos.at < PROMPT_REPLY_MICROS
  if (latest !== undefined && !isAwaited && !isImplied) states.unshift(formatReplyCondition(latest))
  if (states.length > 0) return [markFailure(line, inputs), `wait until ${states.join(' and ')}`]
  return [markFailure(isCommand && latest !== request ? `${line} &` : line, inputs)]
}

function formatReplyCondition({ what, reply }: ObservedRequest): string {
  const command = formatRequestAsEtcdctl(what)
    .replace(/ --.*/s, '')
    .replace('id' in what ? ` ${what.id}` : '', '')
  const quoted = `"${PLAIN_WORDS.test(command) ? command : command.split(' ')[0]}"`
  if (reply?.status === 'ok') return `${quoted} is answered`
  return reply?.status === 'error' ? `not ${quoted} waits` : `${quoted} got no answer`
}

function listLeaderChanges(from: Simulation, to: Simulation): readonly string[] {
  const [old, current] = [listLeaders(from), listLeaders(to)]
  if (old.length === 0) return current.length === 0 ? [] : ['somebody leads']
  if (current.length === 0) return ['nobody leads']
  if (old.join() === current.join()) return []
  return [current.length === 1 ? `only ${current.join('')} leads` : `${current.length} lead`]
}

/** Returns the running members that consider themselves the leader. */
function listLeaders({ members }: Simulation): readonly Name[] {
  return members.flatMap(({ name, status, server }) =>
    status === 'running' && server?.isLeader === true ? name : [],
  )
}

/** Returns conditions for the members that have stopped, caught up or begun to serve. */
function listMemberChanges({ input, after, settled }: ObservedInput): readonly string[] {
  const newest = Math.max(...after.members.map(({ server }) => server?.applied ?? 0))
  const commit = settled.leader()?.server?.applied ?? Infinity
  const changes = after.members.map(({ name, status, server }) => {
    const now = settled.member(name)
    // `stop` waits by itself.
    if (now.status === 'down') return status === 'down' || input.kind === 'stop' ? null : 'down'
    if (now.status === 'paused' || now.server === null || server === null) return null
    // Right after a request, such as the `member add` before a start, every follower is a little behind.
    const isRoutine = isServing(server) && (input.kind === 'client' || input.kind === 'start')
    const wasBehind = server.applied < newest && !isRoutine
    if (wasBehind && now.server.applied >= commit) return 'up to date'
    return isServing(now.server) && !isServing(server) ? 'up' : null
  })
  return [...new Set(changes)].flatMap((state) => {
    const names = after.members.flatMap(({ name }, i) => (changes[i] === state ? name : []))
    return state === null ? [] : `${names.join(' ')} ${names.length === 1 ? 'is' : 'are'} ${state}`
  })
}

function isServing({ api }: NonNullable<Simulation['members'][number]['server']>): boolean {
  return api.earlyRequests === null
}

/** Returns a condition for a key whose lease has expired since the input, if there is one. */
function listExpiredKeys({ after, settled }: ObservedInput): readonly string[] {
  if (!settled.trace.since(after.trace.length).some(({ kind }) => kind === 'lease-expired')) return []
  const kv = settled.leader()?.server?.kv
  const key = settled.clients
    .flatMap(({ requests }) => requests)
    .flatMap(({ what, state }) =>
      what.verb === 'put' && what.lease !== undefined && state === 'ok' ? what.key : [],
    )
    .findLast((one) => kv?.range(encodeUtf8(one)).count === 0)
  return key === undefined ? [] : [`not the leader has ${key}`]
}
