import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'

import { main } from '../../../node/cli/main.ts'

const folder = mkdtempSync(join(tmpdir(), 'etcdscope-logs-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Runs a command whose last argument is a file with this text. */
async function run(args: readonly string[], text: string) {
  const file = join(folder, 'input')
  writeFileSync(file, text)
  const printed = { out: '', err: '' }
  const exit = await main([...args, file], {
    out: (more) => void (printed.out += more),
    err: (more) => void (printed.err += more),
  })
  return { ...printed, exit }
}

test('raft-logs --json gives the elections, and a script that `run` plays to the same logs', async () => {
  const { out, exit } = await run(['raft-logs', '--json'], 'a: 1 1 3\nb: 1 2\nc (down): 1 1\n')
  const { script, ...answers } = JSON.parse(out) as { script: string }
  expect({ exit, ...answers }).toMatchObject({
    exit: 0,
    elections: { a: { votes: ['a', 'b'], wins: true }, b: { votes: ['b'], wins: false } },
    possible: true,
  })
  expect(JSON.parse((await run(['run', '--json', '--script'], script)).out)).toMatchObject({
    members: [{ log: [1, 1, 3] }, { log: [1, 2] }, { log: [1, 1], alive: false }],
    violations: [],
  })
})

test('raft-logs names the violated property, or the malformed row', async () => {
  const impossible = await run(['raft-logs', '--json'], 'a: 1 3\nb: 2 3')
  expect(JSON.parse(impossible.out)).toMatchObject({
    possible: false,
    script: null,
    reason: expect.stringMatching(/^Log Matching/) as string,
  })
  expect(await run(['raft-logs'], 'a: 1\nb: one')).toMatchObject({
    exit: 2,
    out: '',
    err: expect.stringContaining('Row 2 (b)') as string,
  })
})
