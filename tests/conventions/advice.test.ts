import { expect, test } from 'vitest'

import {
  BUTTONS,
  CASES,
  HOUR_ADVICE,
  LIMIT_ADVICE,
  OBSTACLES,
  REJECTED_VOTE_ADVICE,
} from '../support/advice-cases.ts'
import { read } from '../support/repository.ts'

/** The files with the English texts of captions, why-cards, notices and errors. */
const TEXT_FILES = [
  ...[
    'cluster-captions',
    'disk-fault-captions',
    'facts',
    'raft-captions',
    'shell',
    'state-captions',
    'steps',
    'storage-captions',
    'summary-captions',
    'why-cards',
  ].map((name) => `i18n/en/${name}.ts`),
  'model/errors/user-error-text.ts',
]
/** Matches a clause that tells the user to repair something. A label has no period, and is no advice. */
const REMEDY =
  /(?:[.:,] |so |')(?:add|bring|compact|crash|defragment|delete|disarm|free|heal|promote|remove|repair|replace|restart|restore|resume|start|stop|try|use|wait|wipe) [^.'`]*\./i

test('every remedy in the texts has a case in advice-cases.ts', () => {
  const tested = [
    ...CASES.map(([advice]) => advice),
    ...OBSTACLES.map(([, advice]) => advice),
    ...BUTTONS.map(([advice]) => advice),
    REJECTED_VOTE_ADVICE,
    LIMIT_ADVICE,
    HOUR_ADVICE,
  ]
  const lines = TEXT_FILES.flatMap((path) => read(`src/${path}`).split('\n'))
  const untested = lines.filter(
    (line) =>
      !/^\s*(\/\/|\/?\*)/.test(line) && REMEDY.test(line) && !tested.some((advice) => line.includes(advice)),
  )
  expect(untested).toEqual([])
})
