import { execFileSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'

import { chromium, type Page } from '@playwright/test'

import type { BenchResult } from '../../../../bench/engine.ts'
import { BROWSER_ARGS, findBrowser } from '../../../../tools/find-browser.mjs'
import { GrpcTestClient } from '../tests/grpc-client.ts'
import { startServeProcess, type ServeProcess } from '../../../../tests/support/serve-process.ts'

const KEYS = 1000
const VALUE_BYTES = 100
const CONCURRENT_PUTS = 96
const WARM_UP_PUTS = 10_000
const MEASURED_PUTS = 40_000
const WRITES_PER_SECOND = 50
/** `SERVE_MINUTES=3 npm run bench -- serve` shortens the session. */
const SESSION_MINUTES = Number(process.env.SERVE_MINUTES ?? 30)
const SAMPLE_SECONDS = 5

/** Measures the CPU time of a put through gRPC, and then the memory and the page's lag in a long session. */
export async function run(): Promise<BenchResult[]> {
  return [
    await withServe([], measureThroughput),
    ...(await withServe(['--set', 'autoCompactionRetention=5m'], measureSession)),
  ]
}

async function withServe<T>(
  flags: readonly string[],
  measure: (serve: ServeProcess, put: () => Promise<void>) => Promise<T>,
): Promise<T> {
  const serve = await startServeProcess(flags)
  const clients = serve.endpoints.map((endpoint) => new GrpcTestClient(endpoint))
  let count = 0
  const put = async (): Promise<void> => {
    const message = { key: `key-${++count % KEYS}`, value: String(count).padEnd(VALUE_BYTES, '.') }
    const response = await clients[count % clients.length]?.call('KV/Put', message)
    if (response?.header === undefined) throw new Error(`A put failed: ${JSON.stringify(response)}`)
  }
  try {
    return await measure(serve, put)
  } finally {
    for (const client of clients) client.close()
    await serve.stop()
  }
}

async function measureThroughput({ pid }: ServeProcess, put: () => Promise<void>): Promise<BenchResult> {
  const putMany = async (count: number): Promise<void> => {
    let left = count
    const writer = async (): Promise<void> => {
      while (left-- > 0) await put()
    }
    await Promise.all(Array.from({ length: CONCURRENT_PUTS }, writer))
  }
  await putMany(WARM_UP_PUTS)
  const before = readUsage(pid).cpuSeconds
  await putMany(MEASURED_PUTS)
  const value = MEASURED_PUTS / (readUsage(pid).cpuSeconds - before)
  return { name: 'serve: puts through gRPC', value, unit: 'per CPU-second', min: 520 }
}

async function measureSession({ pid, url }: ServeProcess, put: () => Promise<void>): Promise<BenchResult[]> {
  const browser = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } })
    await page.goto(url)
    await page.locator('[data-live]').waitFor()
    const cpuBefore = readUsage(pid).cpuSeconds
    const samples: { megabytes: number; isLive: boolean }[] = []
    const writing = writeSteadily(put, SESSION_MINUTES * 60 * WRITES_PER_SECOND)
    while ((await Promise.race([writing, sleep(SAMPLE_SECONDS * 1000, 'sample')])) === 'sample')
      samples.push({ megabytes: readUsage(pid).megabytes, isLive: await isLive(page) })
    const peak = (from: number, to: number): number =>
      Math.max(...samples.slice(from * samples.length, to * samples.length).map(({ megabytes }) => megabytes))
    const cpuShare = (readUsage(pid).cpuSeconds - cpuBefore) / (SESSION_MINUTES * 60)
    const liveShare = samples.filter((sample) => sample.isLive).length / samples.length
    const name = `serve: ${SESSION_MINUTES} min at ${WRITES_PER_SECOND} writes/s`
    return [
      { name: `${name}, peak memory`, value: peak(0, 1), unit: 'MB resident', max: 500 },
      {
        name: `${name}, growth in last third`,
        value: 100 * (peak(2 / 3, 1) / peak(1 / 3, 2 / 3) - 1),
        unit: '%',
        max: 10,
      },
      { name: `${name}, CPU`, value: 100 * cpuShare, unit: '% of a core' },
      { name: `${name}, page is live`, value: 100 * liveShare, unit: '% of samples', min: 95 },
    ]
  } finally {
    await browser.close()
  }
}

/** Starts puts at a constant rate, however long each takes. Rejects if one fails. */
async function writeSteadily(put: () => Promise<void>, count: number): Promise<void> {
  const start = performance.now()
  let failure: Error | undefined
  for (let i = 0; i < count && failure === undefined; i++) {
    await sleep(Math.max(0, start + (1000 * i) / WRITES_PER_SECOND - performance.now()))
    put().catch((error: unknown) => (failure = error as Error))
  }
  if (failure !== undefined) throw failure
}

async function isLive(page: Page): Promise<boolean> {
  return (await page.locator('[data-live]').count()) > 0
}

/** Returns a process's resident memory, and the CPU time of all its threads, which Linux rounds to seconds. */
function readUsage(pid: number): { megabytes: number; cpuSeconds: number } {
  const [kilobytes = '', time = ''] = execFileSync('ps', ['-o', 'rss=,time=', '-p', String(pid)], {
    encoding: 'utf8',
  })
    .trim()
    .split(/\s+/)
  const cpuSeconds = time.split(':').reduce((sum, part) => sum * 60 + Number(part), 0)
  return { megabytes: (Number(kilobytes) * 1024) / 1_000_000, cpuSeconds }
}
