/** The advice in the English texts, which `tests/simulation/advice.test.ts` follows. Semicolons separate the lines of a script. */

const REPLACE =
  'wait 6s; etcdctl member remove $n3; etcdctl member add n4 --peer-urls=http://127.0.0.1:42380; start n4; wait 1s; etcdctl put tea iced --endpoints=n4'
export const REMOVE = 'etcdctl member remove $n2'
const BIG = 'x'.repeat(20_000)
const FILL = `set quotaBytes=80000; ${[1, 2, 3, 4].map((n) => `etcdctl put big${n} ${BIG}; wait 200ms`).join('; ')}`
const FREE =
  'etcdctl del big --prefix; etcdctl compact $rev; etcdctl defrag --cluster; etcdctl alarm disarm; etcdctl put tea iced'
const LONE_LEARNER =
  'wait 6s; etcdctl snapshot save b.db; etcdctl member add n4 --learner --peer-urls=http://127.0.0.1:42380; start n4; wait 1s; crash n1; crash n2; crash n3; crash n4; start n4 --force-new-cluster; wait 1s'

/** The advice, a script that gets it, and the lines that follow it. They must all succeed. */
export const CASES: readonly (readonly [advice: string, situation: string, remedy: string])[] = [
  ['free up space first: delete', FILL, FREE],
  ['remove the old one, which takes a majority', 'crash n3; wipe n3; restart n3; wait 1s', REPLACE],
  [
    'remove the old one, which takes a majority',
    'crash n2; crash n3; wipe n3; restart n3; wait 3s',
    `restart n2; ${REPLACE}`,
  ],
  [
    'remove the member, and add it as a new one',
    'fsync-lies n3; etcdctl put a b; wait 200ms; crash n3; restart n3; wait 1s',
    REPLACE,
  ],
  [
    'Free up space, and start the member again',
    `set walSegmentBytes=4096; disk-full n3; etcdctl put a ${BIG}; wait 1s`,
    'disk-full n3 off; restart n3; wait 1s; etcdctl put tea iced --endpoints=n3',
  ],
  [
    'Use it on a voter',
    LONE_LEARNER,
    'start n1 --force-new-cluster; wait 3s; etcdctl put tea iced --endpoints=n1',
  ],
  [
    'or restore a snapshot',
    LONE_LEARNER,
    'restore n1 from b.db; restore n2 from b.db; restore n3 from b.db; start n1; start n2; start n3; wait 3s; etcdctl put tea iced --endpoints=n1',
  ],
  ['Try again once more have been connected', REMOVE, `wait 5s; ${REMOVE}`],
  [
    'Try again once more have been connected',
    `wait 6s; crash n3; wait 1s; restart n3; wait 1s; ${REMOVE}`,
    `wait 5s; ${REMOVE}`,
  ],
  [
    'If a voter is down, remove that one first',
    `wait 6s; crash n3; wait 1s; ${REMOVE}`,
    `etcdctl member remove $n3; ${REMOVE}`,
  ],
  ['crash or stop it first', 'wipe n3', 'crash n3; wipe n3'],
  ['crash or stop it first', 'wipe n3', 'stop n3; wipe n3'],
]

export const REJECTED_VOTE_ADVICE = 'To see one, crash a follower and write a key'

/** Why asking for votes fails, the advice, a script that gets it, and the lines that follow it. */
export const OBSTACLES = [
  ['nobody-ahead', 'Repair the other members, and ask again', 'crash n1; crash n2', 'restart n1; restart n2'],
  ['no-answer', 'Repair the other faults, and ask again', 'crash n3; etcdctl put a b; loss 100%', 'loss 0%'],
] as const

export const LIMIT_ADVICE = 'remove one before you add another'

export const HOUR_ADVICE = 'Wait for less, or rewind'

/** The advice, a script that gets it, the lines that follow it, and the button's line. */
export const BUTTONS = [
  ['Wait for an election', 'crash n1', 'wait 3s', 'crash leader'],
  ['Restart a member first', 'crash n2; crash n3', 'restart n2', 'crash follower'],
] as const
