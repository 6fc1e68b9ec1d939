import { quorumSize } from '../../../base/quorum.ts'
import { clusterWithLeaderLines, repeatLine, type QuestionGenerator } from './question-page.ts'

/** Generates a quiz question: given the last entry of both logs, does the voter grant the candidate its vote? */
export const voteGrantQuestion: QuestionGenerator = (rng) => {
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
      ...clusterWithLeaderLines(3, 'set preVote=false', 'set checkQuorum=false', 'set electionMs=5000'),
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
    text: {
      en: {
        given: `${candidate} asks ${voter} for its vote. Their logs end with {end of ${candidate}} and {end of ${voter}}: term, then index.`,
        question: `What does ${voter} say?`,
        choices: ['Yes', 'No'],
        explanation: isYes
          ? `Yes: the log of ${candidate} is at least as new as that of ${voter}.`
          : `No: the log of ${voter} is newer. First the terms count, then the length.`,
      },
      zh: {
        given: `${candidate} 来找 ${voter} 拉票。两份日志的末尾是 {end of ${candidate}} 和 {end of ${voter}}，前面是任期，后面是索引。`,
        question: `${voter} 怎么回复？`,
        choices: ['投', '不投'],
        explanation: isYes
          ? `投：${candidate} 的日志不比 ${voter} 的旧。`
          : `不投：${voter} 的日志要新一些。先比任期，再比长短。`,
      },
    },
  }
}

/**
 * Generates a quiz question: is an entry committed, given how many disks have it and how many the leader knows about?
 */
export const isCommittedQuestion: QuestionGenerator = (rng) => {
  const stored = rng.between(2, 5)
  const acked = rng.chance(1, 2) ? rng.between(1, 2) : rng.between(Math.min(3, stored), stored)
  const followers = ['n2', 'n3', 'n4', 'n5']
  const isYes = acked >= 3
  return {
    before: [
      ...clusterWithLeaderLines(5),
      'wait 300ms',
      ...followers.slice(stored - 1).map((name) => `cut n1 -> ${name}`),
      ...followers.slice(acked - 1, stored - 1).map((name) => `cut ${name} -> n1`),
      'etcdctl put color red --endpoints=127.0.0.1:2379 &',
      `wait until ${stored} have color=red on disk and ${acked} have confirmed color=red`,
      'show nothing',
    ],
    after: ['wait 100ms', `check ${isYes ? 'n1' : 'nobody'} has color=red committed`, 'show log'],
    correctIndex: isYes ? 0 : 1,
    text: {
      en: {
        given:
          'Red is on {how many have color=red on disk} disks of five. The leader knows of {how many have confirmed color=red}.',
        question: 'Is red committed?',
        choices: ['Yes', 'Not yet'],
        explanation: isYes
          ? 'Yes: the leader knows of more than half.'
          : 'Not yet: the leader has to know of {quorum}. What it has not heard does not count.',
      },
      zh: {
        given:
          '五台里，red 已经在{how many have color=red on disk}块磁盘上，领导者收到了其中{how many have confirmed color=red}块的确认。',
        question: 'red 提交了吗？',
        choices: ['提交了', '还没有'],
        explanation: isYes
          ? '提交了：领导者收到的确认已经过半。'
          : '还没有：领导者要收到{quorum}块的确认。没收到的不算数。',
      },
    },
  }
}

/** Generates a quiz question: with some members already down, how many more can fail while writes still succeed? */
export const faultToleranceQuestion: QuestionGenerator = (rng) => {
  const members = rng.between(3, 7)
  const spare = members - quorumSize(members)
  const down = rng.below(spare + 1)
  const left = spare - down
  const lowestChoice = Math.max(0, left - rng.below(3))
  const crashes = (from: number, count: number): readonly string[] =>
    Array.from({ length: count }, (_, i) => `crash n${members - from - i}`)
  const choices = [lowestChoice, lowestChoice + 1, lowestChoice + 2]
  return {
    before: [...clusterWithLeaderLines(members), ...crashes(0, down), 'wait 20ms'],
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
    text: {
      en: {
        given: 'There are {voters} members, and {how many are up} are up.',
        question: 'How many more may fail, so that a write still gets its ok?',
        choices,
        explanation:
          'A write needs {quorum} of {voters}. With {quorum} left, red had its ok; with one fewer, blue gets no answer.',
      },
      zh: {
        given: '一共{voters}台，{how many are up}台在运行。',
        question: '最多再宕几台，写入仍能成功？',
        choices: choices.map((n) => `${n} 台`),
        explanation:
          '写入需要{voters}台里的{quorum}台确认。剩{quorum}台时 red 写入成功；再少一台，blue 就没有响应了。',
      },
    },
  }
}
