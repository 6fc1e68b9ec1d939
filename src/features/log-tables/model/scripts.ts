import { initialMemberUrls } from '../../../model/recording/default-members.ts'
import { predictElections } from '../../../model/raft-logs/elections.ts'
import type { HistoryTerm, LogHistory } from './history.ts'
import { entryOfTerm, memberNamesOf, type LogTable } from '../../../model/raft-logs/table.ts'
import { tableScript } from '../../../model/raft-logs/exercise.ts'

/**
 * Returns a lab script in which a running server starts an election. If it wins, it then appends an entry, which repairs the
 * logs of all running servers: without one, a follower keeps any entries beyond the leader's last.
 */
export function electionScript(table: LogTable, candidate: string): string {
  const { wins = false, term = 0 } = predictElections(table).find((one) => one.candidate === candidate) ?? {}
  const repair = wins ? [putLine(table, candidate, term), 'wait 500ms'] : []
  return tableScript(table) + toScript([`campaign ${memberName(table, candidate)}`, 'wait 50ms', ...repair])
}

/**
 * With these settings, a follower gets one entry at a time, so that a partition can stop it at any entry. A round trip
 * takes 12 ms, and no election timeout expires.
 */
const HISTORY_SETTINGS = [
  'maxSizePerMsg=1',
  'maxInflightMsgs=1',
  'latencyMs=5',
  'jitterMs=0',
  'fsyncMs=1',
  'heartbeatMs=50',
  'electionMs=50000',
]

/** The parts of `historyScript`, for telling it term by term. */
export interface HistoryScriptParts {
  /** The `set` lines. */
  readonly setup: readonly string[]
  /** One for each term of the history. `play` ends with that term's logs, and `stepDown` then ends the leadership. */
  readonly terms: readonly { readonly play: readonly string[]; readonly stepDown: readonly string[] }[]
  /** Heals the network, and crashes the servers that the table has down. */
  readonly ending: readonly string[]
}

/** Returns a lab script that starts from empty logs and ends in exactly the table's. */
export function historyScript(table: LogTable, history: LogHistory): string {
  const { setup, terms, ending } = historyScriptParts(table, history)
  const middle = terms.flatMap(({ play, stepDown }, i) => [
    '',
    `# Term ${history[i]?.term}`,
    ...play,
    ...stepDown,
  ])
  return toScript([...setup, ...middle, '', ...ending])
}

export function historyScriptParts(table: LogTable, history: LogHistory): HistoryScriptParts {
  const empty = table.map(({ name }) => ({ name, terms: [], isDown: false }))
  const currentTerms = new Map<string, number>()
  const terms = history.map((step) => {
    const lostTerms = step.term - 1 - (currentTerms.get(step.leader) ?? 0)
    for (const name of [step.leader, ...step.voters, ...step.replicates.map(({ to }) => to)])
      currentTerms.set(name, step.term)
    return { play: termLines(table, step, lostTerms), stepDown: rebootLines(memberName(table, step.leader)) }
  })
  const crashes = table.flatMap(({ name, isDown }) => (isDown ? `crash ${memberName(table, name)}` : []))
  return {
    setup: [tableScript(empty).trimEnd(), ...HISTORY_SETTINGS.map((setting) => `set ${setting}`)],
    terms,
    ending: [...(table.length > 1 && history.length > 0 ? ['heal'] : []), ...crashes, 'wait 10ms'],
  }
}

/** Returns the lines for one term. The leader first loses `lostTerms` elections alone, which raises its term. */
function termLines(table: LogTable, step: HistoryTerm, lostTerms: number): readonly string[] {
  const { term, leader, voters, appends, log, replicates } = step
  const name = memberName(table, leader)
  /** Connects the leader to these servers only. */
  const connect = (others: readonly string[]): readonly string[] => {
    const [near, far] = [true, false].map((isNear) =>
      table.flatMap((row) =>
        [leader, ...others].includes(row.name) === isNear ? memberName(table, row.name) : [],
      ),
    )
    return table.length === 1
      ? []
      : far?.length === 0
        ? ['heal']
        : [`partition ${near?.join(' ')} | ${far?.join(' ')}`]
  }
  const repeat = (count: number, lines: readonly string[]): readonly string[] =>
    Array.from({ length: count }, () => lines).flat()
  // A single server wins every election, so it has to step down after each.
  const lose = [`campaign ${name}`, ...(table.length === 1 ? ['wait 5ms', ...rebootLines(name)] : [])]
  return [
    ...(lostTerms > 0 ? [...connect([]), ...repeat(lostTerms, lose), 'wait 10ms'] : []),
    ...connect(voters),
    `campaign ${name}`,
    'wait 15ms',
    ...connect([]),
    ...repeat(appends, [`${putLine(table, leader, term)} &`]),
    ...(appends > 0 ? [`wait until ${name} has entry ${log.length} of term ${term}`, 'interrupt'] : []),
    ...replicates.flatMap(({ to, length }) => [
      ...connect([to]),
      `wait until ${memberName(table, to)} has entry ${length} of term ${log[length - 1]}`,
    ]),
    ...(replicates.length > 0 ? connect([]) : []),
    'wait 10ms',
  ]
}

function rebootLines(member: string): readonly string[] {
  return [`crash ${member}`, `restart ${member}`]
}

function putLine(table: LogTable, to: string, term: number): string {
  const { key, value } = entryOfTerm(term)
  const [url] = initialMemberUrls(table.findIndex(({ name }) => name === to) + 1).clientURLs
  return `etcdctl put ${key} ${value} --endpoints=${url?.replace('http://', '')}`
}

function memberName(table: LogTable, name: string): string {
  return memberNamesOf(table)[table.findIndex((row) => row.name === name)] ?? name
}

function toScript(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`
}
