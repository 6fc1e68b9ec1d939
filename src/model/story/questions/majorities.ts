import { quorumOf } from '../../../base/quorum.ts'
import { ledCluster, times, type DrawQuestion } from './question-page.ts'

/** Two logs side by side: one of them asks, the other votes. */
export const whoVotes: DrawQuestion = (rng) => {
  const writes = rng.below(4)
  const cutOff = rng.chance(1, 2)
  const behind = ['partition n3 | n1 n2', ...times(writes, 'etcdctl put color red'), 'wait 50ms']
  // n1 alone logs writes that nobody confirms, while the others begin a later term.
  const older = [
    'partition n1 | n2 n3',
    ...times(1 + writes, 'etcdctl put color blue --endpoints=127.0.0.1:2379 &'),
    'wait 50ms',
    'campaign n2',
    'wait 300ms',
    'crash n1',
    'restart n1',
  ]
  const other = cutOff ? 'n1' : 'n2'
  const [asks, votes] = rng.chance(1, 2) ? ['n3', other] : [other, 'n3']
  const isYes = cutOff ? asks === 'n3' : asks === 'n2' || writes === 0
  return {
    before: [
      ...ledCluster(3, 'set preVote=false', 'set checkQuorum=false', 'set electionMs=5000'),
      'wait 300ms',
      ...(cutOff ? older : behind),
      `crash ${cutOff ? 'n2' : 'n1'}`,
      `partition ${asks} | ${['n1', 'n2', 'n3'].filter((name) => name !== asks).join(' ')}`,
      `campaign ${asks}`,
      'wait 100ms',
      'heal',
      `campaign ${asks}`,
      `wait until MsgVote from ${asks} to ${votes} is on its way`,
      `light log ${asks} ${votes}`,
    ],
    after: [
      `wait until ${votes} ${isYes ? `votes for ${asks}` : 'refuses an older log'}`,
      `light log ${asks} ${votes}`,
    ],
    right: isYes ? 0 : 1,
    words: {
      en: {
        given: `${asks} asks ${votes} for its vote. Their logs end with {end of ${asks}} and {end of ${votes}}: term, then index.`,
        asked: `What does ${votes} say?`,
        choices: ['Yes', 'No'],
        told: isYes
          ? `Yes: the log of ${asks} is at least as new as that of ${votes}.`
          : `No: the log of ${votes} is newer. First the terms count, then the length.`,
      },
      zh: {
        given: `${asks} 来找 ${votes} 拉票。两份日志的末尾是 {end of ${asks}} 和 {end of ${votes}}，前面是任期，后面是索引。`,
        asked: `${votes} 怎么回复？`,
        choices: ['投', '不投'],
        told: isYes
          ? `投：${asks} 的日志不比 ${votes} 的旧。`
          : `不投：${votes} 的日志要新一些。先比任期，再比长短。`,
      },
    },
  }
}

/** The disks that have an entry, and of how many of them the leader has heard. */
export const isItCommitted: DrawQuestion = (rng) => {
  const stored = rng.between(2, 5)
  const heard = rng.chance(1, 2) ? rng.between(1, 2) : rng.between(Math.min(3, stored), stored)
  const followers = ['n2', 'n3', 'n4', 'n5']
  const isYes = heard >= 3
  return {
    before: [
      ...ledCluster(5),
      'wait 300ms',
      ...followers.slice(stored - 1).map((name) => `cut n1 -> ${name}`),
      ...followers.slice(heard - 1, stored - 1).map((name) => `cut ${name} -> n1`),
      'etcdctl put color red --endpoints=127.0.0.1:2379 &',
      `wait until ${stored} have color=red on disk and ${heard} have confirmed color=red`,
      'show nothing',
    ],
    after: ['wait 100ms', `check ${isYes ? 'n1' : 'nobody'} has color=red committed`, 'show log'],
    right: isYes ? 0 : 1,
    words: {
      en: {
        given:
          'Red is on {how many have color=red on disk} disks of five. The leader knows of {how many have confirmed color=red}.',
        asked: 'Is red committed?',
        choices: ['Yes', 'Not yet'],
        told: isYes
          ? 'Yes: the leader knows of more than half.'
          : 'Not yet: the leader has to know of {quorum}. What it has not heard does not count.',
      },
      zh: {
        given:
          '五台里，red 已经在{how many have color=red on disk}块磁盘上，领导者收到了其中{how many have confirmed color=red}块的确认。',
        asked: 'red 提交了吗？',
        choices: ['提交了', '还没有'],
        told: isYes
          ? '提交了：领导者收到的确认已经过半。'
          : '还没有：领导者要收到{quorum}块的确认。没收到的不算数。',
      },
    },
  }
}

/** Members, some of them down: one after the other fails, until a write gets no answer. */
export const howManyMore: DrawQuestion = (rng) => {
  const members = rng.between(3, 7)
  const spare = members - quorumOf(members)
  const down = rng.below(spare + 1)
  const left = spare - down
  const least = Math.max(0, left - rng.below(3))
  const crashes = (from: number, many: number): readonly string[] =>
    Array.from({ length: many }, (_, i) => `crash n${members - from - i}`)
  const choices = [least, least + 1, least + 2]
  return {
    before: [...ledCluster(members), ...crashes(0, down), 'wait 20ms'],
    after: [
      ...crashes(down, left),
      'etcdctl put color red',
      'check "put color red" is answered',
      ...crashes(spare, 1),
      'etcdctl put color blue',
      'check "put color blue" got no answer',
      'light quorum',
    ],
    right: left - least,
    words: {
      en: {
        given: 'There are {voters} members, and {how many are up} are up.',
        asked: 'How many more may fail, so that a write still gets its ok?',
        choices,
        told: 'A write needs {quorum} of {voters}. With {quorum} left, red had its ok; with one fewer, blue gets no answer.',
      },
      zh: {
        given: '一共{voters}台，{how many are up}台在运行。',
        asked: '最多再宕几台，写入仍能成功？',
        choices: choices.map((n) => `${n} 台`),
        told: '写入需要{voters}台里的{quorum}台确认。剩{quorum}台时 red 写入成功；再少一台，blue 就没有响应了。',
      },
    },
  }
}
