import {
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'

import { scratchDir } from '../../../tests/conformance/scratch.ts'
import { main } from './main.ts'

async function etcdscope(...argv: string[]): Promise<{ out: string; err: string; exit: number }> {
  const printed = { out: '', err: '' }
  const exit = await main(argv, {
    out: (text) => (printed.out += text),
    err: (text) => (printed.err += text),
  })
  return { ...printed, exit }
}

const refusal = (message: string) => ({ exit: 2, out: '', err: expect.stringContaining(message) as string })

test('run --save refuses every path of its script', async (context) => {
  const folder = scratchDir(context)
  const script = join(folder, 't.lab')
  writeFileSync(script, 'wait 1s\n')
  symlinkSync(script, join(folder, 'soft'))
  linkSync(script, join(folder, 'hard'))
  symlinkSync(folder, join(folder, 'here'))
  for (const path of [
    relative('.', script),
    ...['t.lab', 'soft', 'hard', 'here/./t.lab'].map((name) => `${folder}/${name}`),
  ])
    expect(await etcdscope('run', '--script', script, '--save', path)).toEqual(
      refusal('would replace the input'),
    )
  expect(readFileSync(script, 'utf8')).toBe('wait 1s\n')
})

test('run --save replaces an earlier result, but not its recording or a file of its data dir', async (context) => {
  const folder = scratchDir(context)
  const saved = join(folder, 'run.json')
  for (const until of ['1s', '2s'])
    expect((await etcdscope('run', '--until', until, '--save', saved)).exit).toBe(0)
  expect(await etcdscope('run', saved, '--save', saved)).toEqual(refusal('would replace the input'))
  await etcdscope('export', saved, '--out', join(folder, 'dirs'))
  const db = join(folder, 'dirs/n1/member/snap/db')
  const before = readFileSync(db)
  expect(await etcdscope('run', '--data-dir', join(folder, 'dirs'), '--save', db)).toEqual(
    refusal('would replace the input'),
  )
  expect(readFileSync(db).equals(before)).toBe(true)
})

test.for<[string, (out: string) => void, string]>([
  ['has a data dir', (out) => mkdirSync(join(out, 'n2/member'), { recursive: true }), 'already contains'],
  ['is a file', (out) => writeFileSync(join(out, 'n2'), ''), 'cannot be written'],
  ['is a broken link', (out) => symlinkSync('nowhere', join(out, 'n2')), 'cannot be written'],
  ['is a link to the first one’s', (out) => symlinkSync('n1', join(out, 'n2')), 'the same folder'],
])('export writes nothing if the second member’s folder %s', async ([, prepare, message], context) => {
  const out = scratchDir(context)
  mkdirSync(join(out, 'n1'))
  prepare(out)
  expect(await etcdscope('export', '--seed', '1', '--at', '1s', '--out', out)).toEqual(refusal(message))
  expect(readdirSync(join(out, 'n1'))).toEqual([])
})

test('export refuses a wiped member and a lone learner, and leaves the wiped one out of a cluster', async (context) => {
  const folder = scratchDir(context)
  const [script, out] = [join(folder, 't.lab'), join(folder, 'out')]
  const lines = [
    'wait 6s',
    'etcdctl member add n4 --learner --peer-urls=http://10.0.0.4:2380',
    'start n4',
    'wait 2s',
    'crash n4',
    'etcdctl member promote $n4',
    'crash n2',
    'wipe n2',
  ]
  writeFileSync(script, lines.join('\n'))
  const exportMember = (name: string) =>
    etcdscope('export', '--script', script, '--member', name, '--out', out)
  expect(await exportMember('n2')).toEqual(refusal('no data directory for n2'))
  expect(await exportMember('n4')).toEqual(refusal('cannot start a learner alone'))
  expect(existsSync(out)).toBe(false)
  const all = await exportMember('all')
  expect(all).toMatchObject({ exit: 0, err: expect.stringContaining('no data directory for n2') as string })
  expect(all.out.match(/--name \w+/g)).toEqual(['--name n1', '--name n3', '--name n4'])
})

test('--until takes hours', async () => {
  const { out } = await etcdscope('run', '--members', '1', '--until', '0.001h', '--json')
  expect(JSON.parse(out)).toMatchObject({ at: '3.600s' })
  expect(await etcdscope('run', '--until', '25h')).toEqual(refusal('at most 24 hours'))
})
