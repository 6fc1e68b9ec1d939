import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'

import { byteSourceFromArray } from '../../../../base/byte-source.ts'
import { checkBackup } from './backup.ts'
import { extractIfArchive } from '../../../../etcd/datadir/archive.ts'
import { openDataDirs } from './inspect.ts'

/** Reads a fixture saved by `etcdctl snapshot save` 3.6.14, or the copy of it that `etcdutl hashkv` then opened. */
const read = (name: string): Uint8Array =>
  new Uint8Array(readFileSync(new URL(`../../../../../tests/fixtures/backup/${name}.db`, import.meta.url)))
const stateOf = (bytes: Uint8Array): string => checkBackup(byteSourceFromArray(bytes)).state

it('classifies a backup as intact, only opened, corrupt or missing its hash', () => {
  const saved = read('saved')
  expect(checkBackup(byteSourceFromArray(saved))).toEqual({ state: 'whole', restoreError: null })
  expect(stateOf(read('after-hashkv'))).toBe('opened')
  expect(stateOf(saved.subarray(0, saved.length - 32))).toBe('no-hash')
  for (const offset of [20, 4200, 9000, saved.length - 1]) {
    const damaged = saved.slice()
    damaged[offset] = (damaged[offset] ?? 0) ^ 1
    expect(stateOf(damaged), `byte ${offset}`).toBe('changed')
  }
})

it('reports a backup as truncated wherever the copy stopped', () => {
  const saved = read('saved')
  for (const length of [saved.length - 1, saved.length - 40, 15_512, 9000]) {
    const files = [{ path: '/backup/today.db', source: byteSourceFromArray(saved.subarray(0, length)) }]
    const opened = openDataDirs(files)
    expect(opened.ok && opened.value, `${length} bytes`).toMatchObject({
      problem: null,
      backup: { state: 'cut', bytes: length, declaredBytes: saved.length - 32 },
    })
  }
})

it('a hash mismatch gives the same error message as the real snapshot restore', () => {
  expect(checkBackup(byteSourceFromArray(read('after-hashkv'))).restoreError).toMatch(
    /^expected sha256 \[172 44 48 97 .* 189\], got \[143 205 135 163 .*\]$/,
  )
})

it('recognizes a backup under any file name, even when gzipped', () => {
  const saved = read('saved')
  const packed = { name: 'etcd-snapshot-node1-1767225600.gz', bytes: gzipSync(saved) }
  for (const { name, bytes } of [{ name: 'etcd-snapshot-node1-1767225600', bytes: saved }, packed]) {
    const files = extractIfArchive(`/backup/${name}`, byteSourceFromArray(bytes))
    const opened = files.ok ? openDataDirs(files.value) : files
    expect(opened.ok && opened.value.backup, name).toMatchObject({
      state: 'whole',
      file: 'etcd-snapshot-node1-1767225600',
    })
  }
})

it('names an unsupported compression format instead of finding no files', () => {
  const xz = Uint8Array.of(0xfd, 0x37, 0x7a, 0x58, 0x5a, 0, 0, 0)
  expect(extractIfArchive('etcd.tar.xz', byteSourceFromArray(xz))).toMatchObject({
    error: expect.stringContaining('xz') as unknown,
  })
})
