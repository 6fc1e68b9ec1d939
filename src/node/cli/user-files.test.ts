import {
  cpSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { createEmbedCommand } from '../embed/embed-command.ts'
import { main } from './main.ts'

const ENCODINGS = 'tests/fixtures/encodings'
const ARCHIVES = 'tests/fixtures/archives'
const folder = mkdtempSync(join(tmpdir(), 'etcdscope-files-'))
afterAll(() => rmSync(folder, { recursive: true }))

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

const EMBED = createEmbedCommand(() => expect.unreachable('No test here gets as far as the player.'))

async function etcdscope(...argv: string[]): Promise<{ out: string; err: string; exit: number }> {
  const printed = { out: '', err: '' }
  const exit = await main(
    argv,
    {
      out: (text) => (printed.out += text),
      err: (text) => (printed.err += text),
    },
    [EMBED],
  )
  return { ...printed, exit }
}

const refusal = (message: string) => ({ exit: 2, out: '', err: expect.stringContaining(message) as string })

describe('text', () => {
  test.each([
    ['utf16.md', 'utf-16', ['story']],
    ['utf16.lab', 'utf-16', ['run', '--script']],
    ['utf16.json', 'utf-16', ['run']],
    ['cr.lab', 'utf-8', ['run', '--script']],
  ])('%s gives the same result as in UTF-8 with line feeds', async (name, encoding, command) => {
    const text = new TextDecoder(encoding).decode(readFileSync(join(ENCODINGS, name)))
    const path = file(name, text.replaceAll(/\r\n?/g, '\n'))
    const clean = await etcdscope(...command, path)
    cpSync(join(ENCODINGS, name), path)
    expect(await etcdscope(...command, path)).toEqual({ ...clean, exit: 0 })
  })

  test.each([[['story']], [['run']], [['run', '--script']], [['embed', join(folder, 'site')]]])(
    '%j says to save a file in GBK as UTF-8',
    async (command) => {
      expect(await etcdscope(...command, `${ENCODINGS}/gbk.txt`)).toEqual(
        refusal('gbk.txt is not UTF-8 text: save it as UTF-8'),
      )
    },
  )
})

describe('real files', () => {
  const run = (path: string, ...more: string[]) =>
    etcdscope('run', '--until', '2s', '--data-dir', path, ...more)
  const dirs = join(folder, 'dirs')
  beforeAll(() => etcdscope('export', '--seed', '1', '--at', '3s', '--out', dirs))

  /** Copies the data dirs, and replaces n1's WAL folder with a link to `target`, which is relative to the copy. */
  function linkWal(name: string, target: string): string {
    const copy = join(folder, name)
    cpSync(dirs, copy, { recursive: true })
    renameSync(join(copy, 'n1/member/wal'), join(copy, target))
    symlinkSync(join(copy, target), join(copy, 'n1/member/wal'), 'junction')
    return copy
  }

  test.each([
    ['mac-snap.zip', 'plain-snap.zip'],
    ['padded.tgz', 'ok.tgz'],
    ['win-dirs.zip', 'ok.tgz'],
  ])('%s opens as %s does', async (name, clean) => {
    expect(await run(join(ARCHIVES, name))).toEqual({ ...(await run(join(ARCHIVES, clean))), exit: 0 })
  })

  test.each([
    ['outside', '../wal-disk'],
    ['inside', 'wal-disk'],
  ])('a link to a WAL %s the folder is followed, and a circular link is not', async (name, target) => {
    const copy = linkWal(name, target)
    symlinkSync(copy, join(copy, 'n2/all'), 'junction')
    expect(await run(copy)).toEqual({ ...(await run(dirs)), exit: 0 })
  })

  test('a link to a WAL that is not there is named, in a folder and in an archive', async () => {
    const copy = linkWal('broken', '../lost')
    rmSync(join(folder, 'lost'), { recursive: true })
    expect(await run(copy)).toEqual(refusal('wal is a link to something that is missing'))
    expect(await run(join(ARCHIVES, 'linked-wal.tgz'))).toEqual(refusal('was packed as a symbolic link'))
  })

  test('their recording is for its owner alone, also over an existing file and when it is saved again', async () => {
    const [first, second] = [join(folder, 'private.json'), file('existing.json', '')]
    await run(join(ARCHIVES, 'ok.tgz'), '--save', first)
    await etcdscope('run', first, '--save', second)
    // Windows reports other bits for the same mode.
    writeFileSync(join(folder, 'owner-only'), '', { mode: 0o600 })
    const { mode } = statSync(join(folder, 'owner-only'))
    expect([first, second].map((path) => statSync(path).mode)).toEqual([mode, mode])
  })
})

describe('limits', () => {
  test.each([
    [['run', '--until', '1441m'], 'at most 24 hours'],
    [['export', '--seed', '1', '--out', join(folder, 'late'), '--at', '1441m'], 'at most 24 hours'],
    [['run', '--script', file('long.lab', 'wait 60m\n'.repeat(25))], 'at most 24 hours'],
    [['run', '#seed=1&t=3601s'], 'at most one hour'],
  ])('%j is refused', async (argv, message) => {
    expect(await etcdscope(...argv)).toEqual(refusal(message))
  })

  test.each([
    ['run', 64],
    ['story', 1],
  ])('%s refuses a file of more than %i MB without reading all of it', async (command, megabytes) => {
    const path = file('huge.txt', '')
    truncateSync(path, 5 * 2 ** 30)
    expect(await etcdscope(command, path)).toEqual(refusal(`is larger than ${megabytes} MB`))
  })
})
