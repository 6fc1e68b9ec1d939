import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

import { ServerLogReader } from '../src/model/server-logs/server-log-reader.ts'
import type { BenchResult } from './engine.ts'

const SAMPLE = new URL('../tests/fixtures/server-logs/incidents/h_two_gone/m3.log.gz', import.meta.url)

/** Measures the diagnosis of 100 MB of logs: a real outage that repeats every day. */
export function run(): Promise<BenchResult[]> {
  const log = gunzipSync(readFileSync(SAMPLE)).toString()
  const began = performance.now()
  const reader = new ServerLogReader()
  for (let day = 0; day * log.length < 100e6; day++)
    reader.push(log.replaceAll('2026-12-18', new Date(Date.UTC(2026, 0, day)).toISOString().slice(0, 10)))
  reader.finish()
  return Promise.resolve([
    { name: 'diagnose 100 MB of logs', value: performance.now() - began, unit: 'ms', max: 10_000 },
  ])
}
