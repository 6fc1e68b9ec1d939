import { gzipSync, strToU8 } from 'fflate'
import { expect, test } from 'vitest'

import { byteSourceFromArray } from '../../../base/byte-source.ts'
import { isTextInput } from './text-input.ts'

const LINE = '{"level":"warn","msg":"slow fdatasync","took":"1.5s"}\n'
const [log, binary] = [strToU8(LINE), new Uint8Array(5000)]
const isText = (files: Record<string, Uint8Array>): boolean =>
  isTextInput(Object.entries(files).map(([path, bytes]) => ({ path, source: byteSourceFromArray(bytes) })))

test('recognizes text by content, unless etcd data or an archive is among the files', () => {
  expect(isText({ messages: log, 'a.1.gz': gzipSync(log), '.DS_Store': binary })).toBe(true)
  expect(isText({ 'etcd.log': Buffer.from(`\uFEFF${LINE}`, 'utf16le') })).toBe(true)
  expect(isText({ 'etcd.log': log, 'member/snap/db': binary })).toBe(false)
  expect(isText({ 'etcd.log': log, 'data.tar.gz': gzipSync(binary) })).toBe(false)
  expect(isText({ 'etcd.log': binary })).toBe(false)
})
