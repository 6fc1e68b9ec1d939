import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'

import { bytesSource } from '../../base/byte-source.ts'
import { checkBackup } from './backup.ts'
import { filesIn, openDirs } from './inspect.ts'

/** Saved by `etcdctl snapshot save` 3.6.14; a copy was then given to `etcdutl hashkv`. */
const read = (name: string): Uint8Array =>
  new Uint8Array(readFileSync(new URL(`../../../tests/fixtures/backup/${name}.db`, import.meta.url)))
const stateOf = (bytes: Uint8Array): string => checkBackup(bytesSource(bytes)).state

it('a backup is whole, or was only opened, or is damaged, or has no hash', () => {
  const saved = read('saved')
  expect(checkBackup(bytesSource(saved))).toEqual({ state: 'whole', refused: null })
  expect(stateOf(read('after-hashkv'))).toBe('opened')
  expect(stateOf(saved.subarray(0, saved.length - 32))).toBe('no-hash')
  for (const offset of [20, 4200, 9000, saved.length - 1]) {
    const damaged = saved.slice()
    damaged[offset] = (damaged[offset] ?? 0) ^ 1
    expect(stateOf(damaged), `byte ${offset}`).toBe('changed')
  }
})

it('a backup whose end is missing was cut short, wherever the copy stopped', () => {
  const saved = read('saved')
  for (const length of [saved.length - 1, saved.length - 40, 15_512, 9000]) {
    const files = [{ path: '/backup/today.db', source: bytesSource(saved.subarray(0, length)) }]
    const opened = openDirs(files)
    expect(opened.ok && opened.value, `${length} bytes`).toMatchObject({
      problem: null,
      backup: { state: 'cut', bytes: length, told: saved.length - 32 },
    })
  }
})

it('restore refuses it in the words of the real one', () => {
  expect(checkBackup(bytesSource(read('after-hashkv'))).refused).toMatch(
    /^expected sha256 \[172 44 48 97 .* 189\], got \[143 205 135 163 .*\]$/,
  )
})

it('a backup is one, whatever it is called, and also when gzip packed it', () => {
  const saved = read('saved')
  const packed = { name: 'etcd-snapshot-node1-1767225600.gz', bytes: gzipSync(saved) }
  for (const { name, bytes } of [{ name: 'etcd-snapshot-node1-1767225600', bytes: saved }, packed]) {
    const files = filesIn(`/backup/${name}`, bytesSource(bytes))
    const opened = files.ok ? openDirs(files.value) : files
    expect(opened.ok && opened.value.backup, name).toMatchObject({
      state: 'whole',
      file: 'etcd-snapshot-node1-1767225600',
    })
  }
})

it('what another program packed is named, not read as nothing', () => {
  const xz = Uint8Array.of(0xfd, 0x37, 0x7a, 0x58, 0x5a, 0, 0, 0)
  expect(filesIn('etcd.tar.xz', bytesSource(xz))).toMatchObject({
    error: expect.stringContaining('xz') as unknown,
  })
})
