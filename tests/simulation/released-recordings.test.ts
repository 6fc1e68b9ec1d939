import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { migrateRecording } from '../../src/migrations/recording.ts'
import { RECORDING_VERSION, recordingToJson } from '../../src/model/recording/recording.ts'
import { parseRecording } from '../../src/model/recording/recording-parse.ts'
import { main } from '../../src/node/cli/main.ts'
import { loadRecordingArg } from '../../src/node/cli/recording-source.ts'
import type { RunReport } from '../../src/node/cli/run-report.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { getRecordingPath, listRecordingSamples } from '../support/released.ts'

const SAMPLES = listRecordingSamples()

const readJson = (sample: { commit: string; file: string }) =>
  JSON.parse(readFileSync(getRecordingPath(sample), 'utf8')) as { version: number }

test('every version has a frozen recording', () => {
  const versions = new Set(SAMPLES.map((sample) => readJson(sample).version))
  expect(versions).toEqual(new Set(Array.from({ length: RECORDING_VERSION }, (_, i) => i + 1)))
})

const SOURCES = SAMPLES.flatMap((sample) => [
  { ...sample, form: 'file', source: getRecordingPath(sample) },
  ...(sample.link === undefined ? [] : [{ ...sample, form: 'link', source: sample.link }]),
])

test.each(SOURCES)('run shows what $commit showed for $file, as a $form', async (sample) => {
  let [out, err] = ['', '']
  const io = { out: (text: string) => void (out += text), err: (text: string) => void (err += text) }
  expect(await main(['run', sample.source, '--json'], io), err).toBe(0)
  const report = JSON.parse(out) as RunReport
  expect(report).toMatchObject(sample.shows)
  expect(report.members.filter(({ alive }) => !alive).map(({ name }) => name)).toEqual(sample.down)
  expect(err).toEqual(sample.says === undefined ? '' : expect.stringContaining(sample.says))
})

test.each(SAMPLES)('the engine applies each input of $file from $commit', (sample) => {
  const loaded = loadRecordingArg(getRecordingPath(sample))
  if (!loaded.ok) throw new Error(loaded.error)
  const { recording } = loaded.value
  const player = RecordingPlayer.start(recording)
  const rejections = recording.inputs.map(({ pos, input }, i) => {
    while (player.inputsDone < i) player.step()
    const before = player.fork({ ...recording, inputs: recording.inputs.slice(0, i) }, pos)
    before.runTo(pos)
    return before.sim.validate(input)
  })
  expect(rejections).toEqual(Array.from({ length: sample.inputs }, () => null))
  expect(parseRecording(recordingToJson(recording))).toEqual({ ok: true, value: recording })
})

test('typed lines get the new verbs, and end where the recording is cut', () => {
  const typed = [
    { pos: '1s', text: 'mend n1 -> n2' },
    { pos: '2s', text: 'etcdctl put mend put-back' },
    { pos: '6.151423s+0', text: 'upgrade n2 3.7' },
  ]
  expect(parseRecording({ ...readJson({ commit: 'df08de994', file: 'upgrade.json' }), typed })).toMatchObject(
    {
      value: { typed: [{ text: 'restore-link n1 -> n2' }, { text: 'etcdctl put mend put-back' }] },
    },
  )
})

test.each([{ config: null }, { inputs: [null] }, { inputs: new Array(2 ** 32 - 1) }, { typed: [7] }])(
  'a damaged old recording is left for the parser to reject (%#)',
  (damage) => {
    const damaged = { ...readJson({ commit: 'df08de994', file: 'faults.json' }), ...damage }
    expect(migrateRecording(damaged, 1) === damaged).toBe(true)
    expect(parseRecording(damaged).ok).toBe(false)
  },
)
