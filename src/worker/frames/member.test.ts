import { expect, test } from 'vitest'

import { playLabScript } from '../../../tests/support/play.ts'
import { RunHistory } from './history.ts'
import { buildWorldFromSim } from './world.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import { defaultAppClusterConfig } from '../../model/recording/config.ts'
import { RECORDING_VERSION, type RecordedInput } from '../../model/recording/recording.ts'
import type { Input } from '../../model/input/input.ts'
import { DEFAULT_RELEASE } from '../../model/releases/releases.ts'
import { buildMemberView } from './member.ts'

test('a crashed member shows the commit index on its disk, which an isolated leader’s write has not reached', () => {
  const isolate = 'wait 50ms\ncampaign n1\nwait 500ms\npartition n1 | n2 n3'
  const { sim } = playLabScript(
    `${isolate}\netcdctl --endpoints=127.0.0.1:2379 put a 1 &\nwait 200ms\ncrash n1`,
  )
  const { requests } = new RunHistory()
  const [n1] = buildWorldFromSim(sim, { violations: [], checkers: 0, requests }).members
  expect(n1).toMatchObject({ status: 'down', commit: n1!.last.index - 1 })
})

test('a crashed member keeps the commit index that it last knew, until its files are replaced', () => {
  const viewAfter = (lines: string) => {
    const { sim } = playLabScript(`wait 50ms\ncampaign n1\nwait 500ms\netcdctl put a 1\nwait 50ms\n${lines}`)
    return buildMemberView(sim, sim.member('n2'))
  }
  const { commit } = viewAfter('')
  const crashed = viewAfter('crash n2\netcdctl put b 2')
  expect(crashed.lastKnownCommit).toBe(commit)
  expect(crashed.commit).toBeLessThan(commit)
  expect(viewAfter('crash n2\nwipe n2').lastKnownCommit).toBe(0)
})

const S = 1_000_000

test('a member’s key list survives a crash, and keys not yet reapplied are dimmed until they are', () => {
  const put = (key: string): Input => ({
    kind: 'client',
    client: 'you',
    request: { verb: 'put', key, value: '1' },
    to: ['n3'],
  })
  const inputs = [
    [1.5, put('milk')],
    [1.6, put('eggs')],
    [2, { kind: 'crash', member: 'n1' }],
    [2.5, put('bread')],
    [3, { kind: 'restart', member: 'n1' }],
  ] as const
  const player = RecordingPlayer.start({
    version: RECORDING_VERSION,
    seed: 12,
    config: { ...defaultAppClusterConfig(5, DEFAULT_RELEASE), workload: 0 },
    inputs: inputs.map(([at, input]): RecordedInput => ({ pos: { at: at * S, seq: 0 }, input })),
  })
  const listAt = (seconds: number) => {
    player.runTo({ at: seconds * S, seq: 1e9 })
    const { items } = buildMemberView(player.sim, player.sim.member('n1')).list
    return items.map(({ key, unconfirmed }) => (unconfirmed ? `(${key})` : key)).join(' ')
  }
  expect(listAt(1.9)).toBe('milk eggs')
  expect(listAt(2.9)).toBe('milk eggs')
  const seen = new Set<string>()
  for (let ms = 3000; ms < 4500; ms += 5) seen.add(listAt(ms / 1000))
  expect([...seen].at(-1)).toBe('milk eggs bread')
  for (const list of seen) expect(list.replaceAll(/[()]/g, '')).toMatch(/^milk eggs( bread)?$/)
})
