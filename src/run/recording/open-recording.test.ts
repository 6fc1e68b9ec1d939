import { expect, test } from 'vitest'

import { defaultConfig, playsAsBefore } from './config.ts'
import type { Input } from '../input/input.ts'
import { openRecording } from './open-recording.ts'
import { endOf } from '../position.ts'
import { recordingJson } from './recording-json.ts'
import { RECORDING_VERSION, type Recording, type RecordingVersion } from './recording.ts'
import { refusalText } from './refusal-text.ts'

const crash: Input = { kind: 'crash', member: 'n1' }
const drop: Input = { kind: 'drop', message: 12 }
const delay: Input = { kind: 'delay', message: 13, micros: 5000 }

function recorded(version: RecordingVersion, ...inputs: readonly Input[]): Recording {
  const at = (input: Input, i: number) => ({ pos: endOf(1000 * i), input })
  return { version, seed: 7, config: defaultConfig(3), inputs: inputs.map(at) }
}

test('a recording of this version is played as it is', () => {
  const recording = recorded(RECORDING_VERSION, crash, drop, delay)
  expect(openRecording(recordingJson(recording))).toEqual({ ok: true, value: { recording, changed: [] } })
})

test('an older one that plays as it did opens without a word', () => {
  const campaign: Input = { kind: 'campaign', member: 'n1' }
  const now = { ...recorded(RECORDING_VERSION, campaign), config: { ...defaultConfig(3), asBefore: true } }
  expect(openRecording(recorded(1, campaign))).toEqual({ ok: true, value: { recording: now, changed: [] } })
})

test('version 1 named messages by the numbers of events: they are let through, and the reader is told', () => {
  const opened = openRecording(recorded(1, crash, drop, delay))
  expect(opened).toMatchObject({ ok: true, value: { changed: [2, 3] } })
  if (!opened.ok) return
  const { recording, changed } = opened.value
  expect(recording.inputs.map(({ input }) => input)).toEqual([crash])
  expect(refusalText({ why: 'older-recording', changed })).toMatch(/earlier etcdscope.* by hand .*\.$/)
  // Whoever shares it then shares what is played now.
  expect(openRecording(recordingJson(recording))).toMatchObject({ ok: true, value: { changed: [] } })
})

test('version 2 left clients connected to processes that had ended: the reader is told', () => {
  const opened = openRecording(recorded(2, crash))
  expect(opened).toMatchObject({
    ok: true,
    value: { changed: [3], recording: { version: RECORDING_VERSION } },
  })
})

test('a run of 3.4 from before version 5 keeps its ways when it is shared again, and a new one has none of them', () => {
  const reopened = (recording: Recording): Recording => {
    const opened = openRecording(JSON.parse(JSON.stringify(recordingJson(recording))))
    if (!opened.ok) throw new Error(opened.error)
    return opened.value.recording
  }
  expect(playsAsBefore(reopened(reopened(recorded(4, crash))).config)).toBe(true)
  expect(playsAsBefore(reopened(recorded(5, crash)).config)).toBe(false)
})
