import { expect, test } from 'vitest'

import { devtool } from '../devtool.ts'
import { seeds } from '../seeds.ts'

/** Seeds in which something false was said, when they were drawn. */
test.each([
  ['8185 --off majority-quorum', 'a leader has counted enough, of followers that are ahead of its log'],
  ['8193 --off majority-quorum', 'a write that was committed and lost lives on in a snapshot'],
  ['8200 --off majority-quorum', 'two leaders of one term write different entries at one index'],
  ['8341 --off majority-quorum', 'a member passes on the proposal of a removed one'],
  ['8344 --off majority-quorum', 'a follower that is ahead gets a snapshot'],
  ['20049 --off majority-quorum', 'a committed change of the members fits no configuration'],
  ['31015 --off majority-quorum', 'a member dies in the step in which its read is confirmed'],
  ['31053 --off majority-quorum', 'a write is struck, and committed after all'],
  ['31169 --off majority-quorum', 'a leader’s log has just grown to what its followers confirmed'],
  ['31241 --off majority-quorum', 'a leader knows a voter that has no machine'],
  ['50018 --off majority-quorum', 'two leaders commit side by side, and one has compacted its log'],
  ['50022 --off majority-quorum', 'a snapshot comes from the second of two histories'],
  ['60515 --off majority-quorum', 'an entry is struck by that of one of two leaders of a term'],
  ['62026 --off majority-quorum', 'an entry is struck that was committed, and lost before'],
  ['62100 --off majority-quorum', 'a received snapshot waits for a defragmentation'],
  ['62147 --off majority-quorum', 'a leader counts other voters than the cluster has'],
  ['62346 --off majority-quorum', 'a joint configuration has a voter without a machine'],
  ['63144 --off majority-quorum', 'a stuck leader hands over when it has been replaced'],
  ['63660 --off majority-quorum', 'a voter that lags is promoted once more'],
  ['63709 --off majority-quorum', 'an entry is struck whose twin was committed'],
  ['80014 --off majority-quorum', 'a leader commits behind entries that it has by a snapshot'],
  ['80242 --off strict-reconfig-check', 'an answer comes just as an election timeout begins'],
  ['73029 --off strict-reconfig-check', 'a paused member holds a write for longer than its time'],
  ['8428 --off read-index-confirmation', 'a fast clock ages a connection'],
  ['8469 --off fsync-before-answer', 'a member dies in the step in which it refuses a vote'],
  ['50609 --off stale-log-vote-check', 'a leader lacks what was committed, and confirms a read'],
  ['50277 --release 3.5.2', 'a bug of the release breaks the rule of reads'],
  ['71813 --release 3.4.0', 'a snapshot leaves after its sender has stepped down'],
  ['50422', 'a timer that is due at once runs by a slow clock'],
  ['30428', 'the voters change between two commits of one step'],
])('why-fuzz --seeds %s says nothing false: %s', expectNoFalseClaim)

test.each(seeds(4))('random run %i says nothing false', (seed) => expectNoFalseClaim(String(seed)))

async function expectNoFalseClaim(args: string): Promise<void> {
  let said = ''
  await devtool(['why-fuzz', '--seeds', ...args.split(' ')], {
    out: (text) => (said += text),
    err: (text) => (said += text),
  })
  expect(said).toMatch(/^\d+ runs, .*: 0 false, 0 contradictions\n$/)
}
