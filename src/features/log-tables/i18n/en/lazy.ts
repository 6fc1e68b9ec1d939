import { formatVerdict, type LogViolation } from '../../model/decide.ts'
import type {
  LogEnd,
  PredictedElection,
  PredictedRepair,
  PredictedVote,
} from '../../../../model/raft-logs/elections.ts'
import type { HistoryTerm } from '../../model/history.ts'
import { formatLogTableError, type LogRow } from '../../../../model/raft-logs/table.ts'
import { formatList, pluralize } from '../../../../i18n/en/phrases.ts'

const entries = (from: number, to: number): string =>
  from === to ? `entry ${from}` : `entries ${from} ${to === from + 1 ? 'and' : 'to'} ${to}`
const losses = (repairs: readonly PredictedRepair[]): string =>
  repairs.length === 0
    ? 'no log loses an entry'
    : formatList(
        repairs.map(({ name, keeps, loses }) => `${name} loses ${entries(keeps + 1, keeps + loses)}`),
      )

/** Texts of the page "Start from these logs". */
const logTable = {
  intro: 'One row per server, one number per entry: its term. Edit them, or take an example.',
  assumedPrefix: (p: { first: number }) =>
    `Your table starts at index ${p.first}. Every server is assumed to have the earlier entries, in term 1.`,
  asText: 'Type or paste',
  textLabel: 'The table as text',
  textHint: 'One server per line: its name, a colon and its terms. Optionally:',
  figure: (n: number) => `Figure ${n}`,
  random: 'Random exercise',
  undo: 'Restore my table',
  error: formatLogTableError,

  grid: 'Logs',
  server: 'Server',
  name: 'Name',
  term: 'Term',
  down: 'down',
  rowState: ({ isDown, currentTerm, commitIndex }: LogRow): string =>
    [
      ...(isDown ? ['down'] : []),
      ...(currentTerm === undefined ? [] : [`term ${currentTerm}`]),
      ...(commitIndex === undefined ? [] : [`commit ${commitIndex}`]),
    ].join(', '),
  entry: (name: string, index: number, term: number) => `${name}, entry ${index}, term ${term}`,
  append: (name: string) => `Append to ${name}`,
  marks: { safe: 'safe', lost: 'lost', compared: 'compared', violation: 'part of the violation' },
  addServer: 'Add a server',
  removeServer: 'Remove server',
  removeEntry: 'Remove entry',
  done: 'Done',
  editHint: 'Select any cell to edit it.',

  votesHead: 'would get the votes of',
  electedHead: (needed: number, of: number) => `can be elected? ${needed} of ${of} needed`,
  wins: (wins: boolean): string => (wins ? 'Yes' : 'No'),
  votes: (n: number) => `, ${n} ${pluralize(n, 'vote', 'votes')}`,
  run: (name: string) => `Let ${name} run`,
  vote: ({ candidate, end, term }: PredictedElection, vote: PredictedVote): string => {
    const { voter, voterEnd, isGranted, decidedBy } = vote
    const verdict = `${voter} ${isGranted ? 'votes for' : 'rejects'} ${candidate}`
    if (decidedBy === 'self') return `${candidate} votes for itself.`
    if (decidedBy === 'current-term') return `${verdict}: ${voter} is already past term ${term}.`
    if (end.index === 0 || voterEnd.index === 0)
      return `${verdict}: ${voterEnd.index === 0 ? voter : candidate}’s log is empty.`
    if (decidedBy === 'last-term')
      return `${verdict}: ${candidate}’s last term is ${end.term}, ${isGranted ? 'higher' : 'lower'} than ${voter}’s ${voterEnd.term}.`
    const length = end.index === voterEnd.index ? 'as long as' : isGranted ? 'longer than' : 'shorter than'
    return `${verdict}: both logs end in term ${end.term}, and ${candidate}’s is ${length} ${voter}’s (${end.index}\u00a0vs.\u00a0${voterEnd.index}).`
  },
  safe: (count: number) =>
    count === 0
      ? 'No entry survives under every possible future leader.'
      : `Under every possible future leader, ${entries(1, count)} ${pluralize(count, 'survives', 'survive')}.`,
  repair: (leader: string, repairs: readonly PredictedRepair[]) =>
    `Once ${leader} leads and appends, ${losses(repairs)}.`,
  noRepair: (name: string) => `${name} cannot be elected, so it changes no log.`,

  deciding: 'Can these logs happen? Searching…',
  cancel: 'Cancel',
  question: 'Can these logs happen?',
  decide: 'Search again',
  possible: 'These logs can happen.',
  impossible: 'These logs cannot happen.',
  undecided: 'Undecided.',
  undecidedWhy: 'The search reached its limit without finding a history or ruling one out.',
  violation: (violation: LogViolation) => formatVerdict({ possible: false, violation }),
  playHistory: 'Play a history that leads to them',
  questions: 'Who can be elected? Which entries are safe? Can these logs happen?',
  hide: 'Hide the answers',
  show: 'Show the answers',
  playground: 'Open in the playground',

  runStart: (name: string, { index, term }: LogEnd) =>
    `${name} is about to start an election. ${index === 0 ? 'Its log is empty.' : `Its log ends at index ${index}, in term ${term}.`}`,
  runResult: ({ candidate, term, wins }: PredictedElection, voters: readonly string[], needed: number) =>
    `${candidate} ${wins ? 'wins' : 'loses'} the election for term ${term} with the ${pluralize(voters.length, 'vote', 'votes')} of ${formatList(voters)} (${needed}\u00a0needed).`,
  runRepair: (leader: string, index: number) =>
    `${leader} appends entry ${index}, and every running server ends up with its log.`,
  runLosses: (repairs: readonly PredictedRepair[]) => `Along the way, ${losses(repairs)}.`,
  historyTitle: 'How these logs can happen',
  historyStart: 'Every log starts empty.',
  historyTerm: ({ term, leader, voters, appends, log }: HistoryTerm) =>
    `Term ${term}: ${leader} is elected${voters.length === 0 ? '' : ` by ${formatList([...voters, 'itself'])}`}, and appends ${appends === 0 ? 'nothing' : entries(log.length - appends + 1, log.length)}.`,
  historyCopies: (groups: readonly (readonly [length: number, names: readonly string[]])[]) =>
    groups.length === 0
      ? 'It is cut off before it replicates anything, and then restarts as a follower.'
      : `Its log reaches ${groups.map(([length, names]) => `${formatList(names)} up to entry ${length}`).join('; ')}. Then it is cut off, and restarts as a follower.`,
  historyEnd: 'These are exactly the logs of the table.',

  makeExercise: 'Make it an exercise',
  kinds: {
    question: ['A question', 'This table, with the answers hidden until the student asks for them.'],
    table: ['A graded assignment', 'Students must elect the right server from this table.'],
    class: [
      'A different table for each student',
      'The same task, on a random table that depends on the student’s name.',
    ],
  } as Readonly<Record<'question' | 'table' | 'class', readonly [title: string, about: string]>>,
  noWinner: 'No server can be elected from this table.',
  close: 'Close',
  tryIt: 'Try it in a new tab',
  copied: 'Copied',
  copyLink: 'Copy link',
  gradeHow: 'Paste the links that students send back into Teach → Grade submissions.',
  exerciseTitle: 'Elect the right leader',
  task: (erases: LogEnd | null) =>
    erases === null
      ? 'Get a leader elected at the first attempt.'
      : `Get entry ${erases.index} of term ${erases.term} overwritten in every log, with a single election and, if needed, a write.`,
  taskHow: (erases: LogEnd | null) =>
    `Choose who campaigns.${erases === null ? '' : ` If a log still has entry ${erases.index} of term ${erases.term} afterward, write a key.`}`,
  classIntro:
    'You get your own table of logs. It depends on your name, so enter the one that your teacher knows.',
  start: 'Get my table',
}

export const texts = { logTable }

declare module '../../../../i18n/catalog.ts' {
  interface Catalogs {
    readonly logTable: typeof logTable
  }
}
