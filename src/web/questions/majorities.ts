import { quorumSize } from '../../base/quorum.ts'
import { clusterWithLeaderScript, repeatLine, type QuestionGenerator } from './question-page.ts'

/** Generates a quiz question: given the last entry of both logs, does the voter grant the candidate its vote? */
export const voteGrantQuestion: QuestionGenerator = (rng, texts) => {
  const writes = rng.below(4)
  const cutOff = rng.chance(1, 2)
  const behind = ['partition n3 | n1 n2', ...repeatLine(writes, 'etcdctl put color red'), 'wait 50ms']
  // The isolated n1 appends writes that are never acknowledged, while the others move to a later term.
  const older = [
    'partition n1 | n2 n3',
    ...repeatLine(1 + writes, 'etcdctl put color blue --endpoints=127.0.0.1:2379 &'),
    'wait 50ms',
    'campaign n2',
    'wait 300ms',
    'crash n1',
    'restart n1',
  ]
  const other = cutOff ? 'n1' : 'n2'
  const [candidate, voter] = rng.chance(1, 2) ? ['n3', other] : [other, 'n3']
  const isYes = cutOff ? candidate === 'n3' : candidate === 'n2' || writes === 0
  return {
    before: [
      ...clusterWithLeaderScript(3, 'set preVote=false', 'set checkQuorum=false', 'set electionMs=5000'),
      'wait 300ms',
      ...(cutOff ? older : behind),
      `crash ${cutOff ? 'n2' : 'n1'}`,
      `partition ${candidate} | ${['n1', 'n2', 'n3'].filter((name) => name !== candidate).join(' ')}`,
      `campaign ${candidate}`,
      'wait 100ms',
      'heal',
      `campaign ${candidate}`,
      `wait until MsgVote from ${candidate} to ${voter} is on its way`,
      `light log ${candidate} ${voter}`,
    ],
    after: [
      `wait until ${voter} ${isYes ? `votes for ${candidate}` : 'refuses an older log'}`,
      `light log ${candidate} ${voter}`,
    ],
    correctIndex: isYes ? 0 : 1,
    text: texts.voteGrant({ candidate, voter, isYes }),
  }
}

/**
 * Generates a quiz question: is an entry committed, given how many disks have it and how many the leader knows about?
 */
export const entryCommittedQuestion: QuestionGenerator = (rng, texts) => {
  const stored = rng.between(2, 5)
  const acked = rng.chance(1, 2) ? rng.between(1, 2) : rng.between(Math.min(3, stored), stored)
  const followers = ['n2', 'n3', 'n4', 'n5']
  const isYes = acked >= 3
  return {
    before: [
      ...clusterWithLeaderScript(5),
      'wait 300ms',
      ...followers.slice(stored - 1).map((name) => `cut n1 -> ${name}`),
      ...followers.slice(acked - 1, stored - 1).map((name) => `cut ${name} -> n1`),
      'etcdctl put color red --endpoints=127.0.0.1:2379 &',
      `wait until ${stored} have color=red on disk and ${acked} have confirmed color=red`,
    ],
    after: ['wait 100ms', `check ${isYes ? 'n1' : 'nobody'} has color=red committed`],
    correctIndex: isYes ? 0 : 1,
    text: texts.isCommitted({ isYes }),
  }
}

/** Generates a quiz question: with some members already down, how many more can fail while writes still succeed? */
export const faultToleranceQuestion: QuestionGenerator = (rng, texts) => {
  const members = rng.between(3, 7)
  const spare = members - quorumSize(members)
  const down = rng.below(spare + 1)
  const left = spare - down
  const lowestChoice = Math.max(0, left - rng.below(3))
  const crashes = (from: number, count: number): readonly string[] =>
    Array.from({ length: count }, (_, i) => `crash n${members - from - i}`)
  const choices = [lowestChoice, lowestChoice + 1, lowestChoice + 2]
  return {
    before: [...clusterWithLeaderScript(members), ...crashes(0, down), 'wait 20ms'],
    after: [
      ...crashes(down, left),
      'etcdctl put color red',
      'check "put color red" is answered',
      ...crashes(spare, 1),
      'etcdctl put color blue',
      'check "put color blue" got no answer',
      'light quorum',
    ],
    correctIndex: left - lowestChoice,
    text: texts.faultTolerance({ choices }),
  }
}
