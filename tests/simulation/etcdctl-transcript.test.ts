import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { normalizeEtcdctlOutput } from '../support/etcdctl-transcript/normalize-output.ts'
import type { EtcdctlTestCase } from '../support/etcdctl-transcript/etcdctl-case.ts'
import { runDevtoolCli } from '../support/devtool.ts'
import { readEtcdctlTranscript } from '../support/etcdctl-transcript/read-session.ts'

const sessionOf = (name: string): string =>
  fileURLToPath(new URL(`../fixtures/etcdctl/${name}.txt`, import.meta.url))
const SESSION = sessionOf('3.4')

async function run(...argv: string[]) {
  let [out, err] = ['', '']
  const io = { out: (text: string) => void (out += text), err: (text: string) => void (err += text) }
  return { exit: await runDevtoolCli(['etcdctl-transcript', ...argv], io), out, err }
}

// `src/etcd/etcdctl/etcdctl.test.ts` replays the short sessions.
test.each([
  ['3.4', '222 passed, 0 failed, 46 skipped'],
  ['3.4-every-flag', '388 passed, 0 failed, 16 skipped'],
  ['3.4-odd', '153 passed, 0 failed, 13 skipped'],
  ['3.5', '60 passed, 0 failed, 0 skipped'],
  ['users-3.4', '131 passed, 0 failed, 0 skipped'],
  ['users-3.5', '131 passed, 0 failed, 0 skipped'],
  ['users-3.6', '131 passed, 0 failed, 0 skipped'],
  ['users-3.7', '131 passed, 0 failed, 0 skipped'],
])('session %s: the simulated etcdctl prints what the real one printed', async (name, counts) => {
  expect(await run(sessionOf(name))).toEqual({ out: `${counts}\n`, err: '', exit: 0 })
})

test("--json reports each case's output and the IDs that it created", async () => {
  const { cases } = JSON.parse((await run(SESSION, '--json')).out) as {
    cases: { case: string; stdout: string; stderr: string; exit: unknown; ids: Record<string, string> }[]
  }
  expect(cases).toHaveLength(249)
  expect(cases[0]).toEqual({ case: '001-put', stdout: 'OK\n', stderr: '', exit: 0, ids: {} })
  const granted = cases.find((one) => one.case === '095-lease-grant')
  expect(granted?.stdout).toBe(`lease ${granted?.ids.lease1?.padStart(16, '0')} granted with TTL(60s)\n`)
})

test('a missing or invalid session path is a usage error', async () => {
  expect((await run('/nonexistent')).exit).toBe(2)
  expect((await run()).err).toContain('one session')
})

/** Returns whether a case's recorded output differs from a modified copy after normalization. */
function differs(name: string, change: (one: EtcdctlTestCase) => Partial<EtcdctlTestCase>): boolean {
  const cases = readEtcdctlTranscript(SESSION)
  if (!cases.ok) throw new Error(cases.error)
  const one = cases.value.find((other) => other.case === name)
  if (one === undefined) throw new Error(name)
  const [want, got] = [one, { ...one, ...change(one) }].map((run) => normalizeEtcdctlOutput(one, run, {}))
  return JSON.stringify(want) !== JSON.stringify(got)
}

test('the comparison detects a changed word, whitespace, number or exit code', () => {
  const swap = (a: string, b: string) => (one: EtcdctlTestCase) => ({ stdout: one.stdout.replace(a, b) })
  expect(differs('021-get-json', swap('"count":1', '"count":2'))).toBe(true)
  expect(differs('021-get-json', swap('"count"', ' "count"'))).toBe(true)
  expect(differs('021-get-json', swap('403640855964645870', '403640855964645871'))).toBe(true)
  expect(differs('074-watch', swap('w1\n\n', 'w1\n'))).toBe(true)
  expect(differs('013-put-noargs', () => ({ exit: 1 }))).toBe(true)
  expect(differs('119-member-list-table', swap('started', 'stopped'))).toBe(true)
})

test('the comparison ignores values that vary between runs', () => {
  const swap = (a: string | RegExp, b: string) => (one: EtcdctlTestCase) => ({
    stdout: one.stdout.replace(a, b),
  })
  expect(differs('021-get-json', swap('"raft_term":2', '"raft_term":9'))).toBe(false)
  expect(differs('102-lease-timetolive', swap('remaining(59s)', 'remaining(58s)'))).toBe(false)
  expect(differs('132-endpoint-hashkv', swap(/3678473140/g, '1'))).toBe(false)
  const addLogNoise = (one: EtcdctlTestCase) => ({ stderr: `{"level":"warn"}\n${one.stderr}` })
  expect(differs('086-compact-older', addLogNoise)).toBe(false)
})
