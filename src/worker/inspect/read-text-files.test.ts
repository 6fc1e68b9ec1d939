import { gzipSync, strToU8 } from 'fflate'
import { expect, test } from 'vitest'

import { byteSourceFromArray } from '../../base/byte-source.ts'
import { readTextFiles, selectTextFiles, type SourceFile } from './read-text-files.ts'

const LINE =
  '{"level":"warn","ts":"2026-01-02T03:04:05.678Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"1.5s"}\n'
const file = (path: string, bytes: Uint8Array): SourceFile => ({ path, source: byteSourceFromArray(bytes) })
const select = (...files: readonly SourceFile[]): string[] => selectTextFiles(files).map(({ path }) => path)
const [log, binary] = [strToU8(LINE), new Uint8Array(5000)]

test('selects text by content, unless etcd data or an archive is among the files', () => {
  expect(select(file('messages', log), file('a.1.gz', gzipSync(log)), file('.DS_Store', binary))).toEqual([
    'messages',
    'a.1.gz',
  ])
  expect(select(file('etcd.log', log), file('member/snap/db', binary))).toEqual([])
  expect(select(file('etcd.log', log), file('data.tar.gz', gzipSync(binary)))).toEqual([])
  expect(select(file('etcd.log', binary))).toEqual([])
})

test('reads every line of plain, gzipped and UTF-16 files, with rising progress', () => {
  const long = LINE.repeat(12_000)
  const utf16 = Buffer.from(`\uFEFF${LINE}`, 'utf16le')
  const steps = [
    ...readTextFiles([file('a', strToU8(long)), file('b', gzipSync(strToU8(long))), file('c', utf16)]),
  ]
  const fractions = steps.flatMap((step) =>
    step.ok && step.value.state === 'reading' ? step.value.fraction : [],
  )
  expect(fractions).toEqual(fractions.toSorted((a, b) => a - b))
  expect([fractions.length, fractions.at(-1)]).toEqual([4, 1])
  expect(steps.at(-1)).toMatchObject({ value: { state: 'done', report: { lines: 24_001 }, text: '' } })
})
