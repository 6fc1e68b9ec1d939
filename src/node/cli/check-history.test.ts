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

/** Formats lines such as `0 :invoke :write 3` as a Jepsen log. */
function log(...lines: readonly string[]): string {
  return lines.map((line) => `INFO  jepsen.util - ${line.replaceAll(' :', '\t:')}\n`).join('')
}

const WRITE_1 = ['0 :invoke :write 1', '0 :ok :write 1'] as const

test('a Jepsen log is checked, ignoring nemesis and unrelated lines', async () => {
  const noise = 'INFO  jepsen.core - Everything set up\nINFO  jepsen.util - :nemesis\t:info\t:start\tnil\n'
  expect(await verdictOf(noise + log(...WRITE_1, '1 :invoke :read nil', '1 :ok :read 1'))).toBe(
    'linearizable',
  )
  expect(await verdictOf(noise + log(...WRITE_1, '1 :invoke :read nil', '1 :ok :read nil'))).toBe('illegal')
})

test('a timed-out write may still take effect, and a failed read constrains nothing', async () => {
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

test('a failed compare-and-swap implies a different value in a log, as in Porcupine, but not in EDN', async () => {
  expect(await verdictOf(log(...WRITE_1, '1 :invoke :cas [1 2]', '1 :fail :cas [1 2]'))).toBe('illegal')
  expect(await verdictOf(log(...WRITE_1, '1 :invoke :cas [2 3]', '1 :fail :cas [2 3]'))).toBe('linearizable')
  const edn = `[{:process 0, :type :invoke, :f :write, :value 1} {:process 0, :type :ok, :f :write, :value 1}
    {:process 1, :type :invoke, :f :cas, :value [1 2]} {:process 1, :type :fail, :f :cas, :value [1 2]}]`
  expect(await verdictOf(edn)).toBe('linearizable')
})

test('EDN is accepted as a list, a vector or one entry per line, with or without keys and versions', async () => {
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
  const history = [...put, nemesis, ...swap, ...other]
  expect(await verdictOf([...history, ...reads('[x [2 8]]')].join('\n'))).toBe('linearizable')
  expect(await verdictOf(`; first\n(${[...history, ...reads('[x [3 8]]')].join('\n')})`)).toBe('illegal')
  expect(await verdictOf(`[${[...history, ...reads('[x [2 7]]')].join('\n')}]`)).toBe('illegal')
})

test('Porcupine histories support append, and an unwritten key reads as an empty string', async () => {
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

test('text output draws the overlapping operations, and JSON output lists them', async () => {
  const text = log(
    '0 :invoke :write 1',
    '1 :invoke :write 2',
    '0 :ok :write 1',
    '1 :ok :write 2',
    '2 :invoke :read nil',
    '2 :ok :read 3',
  )
  expect((await check(text)).out).toMatch(/^3 operations, \d+ ms: illegal\nNo linearization explains/)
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
  ['[1 2]', 'entry 1 is not an operation'],
  ['"\\q"', 'it has no history of registers or keys'],
  ['["\\q"]', 'it is not EDN'],
  [log('0 :ok :read 1'), 'entry 1 answers process 0, which has no pending call'],
  [log('0 :invoke :txn nil'), 'entry 1: :txn is none of :read, :write, :cas, :get, :put and :append'],
])('an invalid file produces a one-line error: %j', async (text, message) => {
  expect(await check(text)).toEqual({ out: '', err: `etcdscope: FILE: ${message}\n`, exit: 2 })
})
