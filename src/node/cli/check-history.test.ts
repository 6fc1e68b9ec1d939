import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'

import { main } from './main.ts'

const folder = mkdtempSync(join(tmpdir(), 'etcdscope-history-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function check(text: string, ...flags: string[]) {
  const path = join(folder, 'history')
  writeFileSync(path, text)
  let [out, err] = ['', '']
  const exit = await main(['check-history', path, ...flags], {
    out: (more) => void (out += more),
    err: (more) => void (err += more),
  })
  return { out, err: err.replace(path, 'FILE'), exit }
}

async function verdictOf(text: string): Promise<string> {
  const { out, err, exit } = await check(text, '--json')
  expect(err).toBe('')
  const { verdict } = JSON.parse(out) as { verdict: string }
  expect(exit).toBe(verdict === 'linearizable' ? 0 : 1)
  return verdict
}

/** `0 :invoke :write 3` as Jepsen's logs have it. */
function log(...lines: readonly string[]): string {
  return lines.map((line) => `INFO  jepsen.util - ${line.replaceAll(' :', '\t:')}\n`).join('')
}

const WRITE_1 = ['0 :invoke :write 1', '0 :ok :write 1'] as const

test('a log of Jepsen is judged, its nemesis and other lines left aside', async () => {
  const noise = 'INFO  jepsen.core - Everything set up\nINFO  jepsen.util - :nemesis\t:info\t:start\tnil\n'
  expect(await verdictOf(noise + log(...WRITE_1, '1 :invoke :read nil', '1 :ok :read 1'))).toBe(
    'linearizable',
  )
  expect(await verdictOf(noise + log(...WRITE_1, '1 :invoke :read nil', '1 :ok :read nil'))).toBe('illegal')
})

test('a write that timed out may still come, and a read that failed says nothing', async () => {
  const lost = [
    '2 :invoke :write 2',
    '2 :info :write :timed-out',
    '3 :invoke :read nil',
    '3 :fail :read :timed-out',
  ]
  const reads = ['1 :invoke :read nil', '1 :ok :read 1', '1 :invoke :read nil', '1 :ok :read 2']
  expect(await verdictOf(log(...WRITE_1, ...lost, ...reads))).toBe('linearizable')
  expect(await verdictOf(log(...WRITE_1, ...reads))).toBe('illegal')
})

test('a compare-and-swap that failed found another value: in a log, as Porcupine has it, not in EDN', async () => {
  expect(await verdictOf(log(...WRITE_1, '1 :invoke :cas [1 2]', '1 :fail :cas [1 2]'))).toBe('illegal')
  expect(await verdictOf(log(...WRITE_1, '1 :invoke :cas [2 3]', '1 :fail :cas [2 3]'))).toBe('linearizable')
  const edn = `[{:process 0, :type :invoke, :f :write, :value 1} {:process 0, :type :ok, :f :write, :value 1}
    {:process 1, :type :invoke, :f :cas, :value [1 2]} {:process 1, :type :fail, :f :cas, :value [1 2]}]`
  expect(await verdictOf(edn)).toBe('linearizable')
})

test('EDN comes as a list, as a vector or line by line, with keys and versions or without', async () => {
  const line = (type: string, f: string, value: string): string =>
    `{:type :${type}, :f :${f}, :value ${value}, :process 0, :time 12, :index 3}`
  const put = [line('invoke', 'write', '[x [nil 7]]'), line('ok', 'write', '[x [1 7]]')]
  const swap = [line('invoke', 'cas', '[x [nil [7 8]]]'), line('ok', 'cas', '[x [2 [7 8]]]')]
  const reads = (value: string): string[] => [
    line('invoke', 'read', '[x [nil nil]]'),
    line('ok', 'read', value),
  ]
  const other = [line('invoke', 'read', '[y [nil nil]]'), line('ok', 'read', '[y [0 nil]]')]
  const nemesis = '{:type :info, :f :kill, :process :nemesis, :value nil} ; n1'
  const whole = [...put, nemesis, ...swap, ...other]
  expect(await verdictOf([...whole, ...reads('[x [2 8]]')].join('\n'))).toBe('linearizable')
  expect(await verdictOf(`; first\n(${[...whole, ...reads('[x [3 8]]')].join('\n')})`)).toBe('illegal')
  expect(await verdictOf(`[${[...whole, ...reads('[x [2 7]]')].join('\n')}]`)).toBe('illegal')
})

test('Porcupine’s keys grow, and one that was never written is read as an empty text', async () => {
  const line = (type: string, f: string, value: string): string =>
    `{:process 0, :type :${type}, :f :${f}, :key "5", :value ${value}}\n`
  const both = (f: string, value: string): string =>
    line('invoke', f, f === 'get' ? 'nil' : value) + line('ok', f, value)
  const begins = both('get', '""') + both('append', '"x 0 y"') + both('append', '"x 1 y"')
  expect(
    await verdictOf(begins + both('get', '"x 0 yx 1 y"') + both('put', '"z"') + both('get', '"z"')),
  ).toBe('linearizable')
  expect(await verdictOf(begins + both('get', '"x 1 yx 0 y"'))).toBe('illegal')
})

test('people see who overlapped with whom, programs the operations', async () => {
  const text = log(
    '0 :invoke :write 1',
    '1 :invoke :write 2',
    '0 :ok :write 1',
    '1 :ok :write 2',
    '2 :invoke :read nil',
    '2 :ok :read 3',
  )
  expect((await check(text)).out).toMatch(/^3 operations, \d+ ms: illegal\nNo order explains/)
  const stale = log(
    ...WRITE_1,
    '0 :invoke :write 2',
    '0 :ok :write 2',
    '12 :invoke :read nil',
    '12 :ok :read 1',
  )
  expect((await check(stale)).out.split('\n').slice(3)).toEqual([
    '   0  ├───┤                       write 1',
    '   0          ├───┤               write 2',
    '  12                  ├───┤       read: 1',
    '',
  ])
  expect(JSON.parse((await check(stale, '--json')).out)).toMatchObject({
    verdict: 'illegal',
    operations: 3,
    smallest: [{ client: '0', call: 1, end: 2, wrote: '1' }, { wrote: '2' }, { client: '12', found: '1' }],
  })
})

test.each([
  ['', 'it has no history of registers or keys'],
  ['hello\n', 'it has no history of registers or keys'],
  ['{"process": 1}', 'entry 1 has no :type and :f of an operation'],
  ['[1 2]', 'entry 1 is no operation'],
  ['"\\q"', 'it has no history of registers or keys'],
  ['["\\q"]', 'it is not EDN'],
  [log('0 :ok :read 1'), 'entry 1 answers process 0, which had not asked'],
  [log('0 :invoke :txn nil'), 'entry 1: :txn is none of :read, :write, :cas, :get, :put and :append'],
])('a bad file gets one sentence: %j', async (text, sentence) => {
  expect(await check(text)).toEqual({ out: '', err: `etcdscope: FILE: ${sentence}\n`, exit: 2 })
})
