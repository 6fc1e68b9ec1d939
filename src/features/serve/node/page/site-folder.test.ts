import { mkdtemp, readdir, rm, utimes, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'

import { buildCached } from './site-folder.ts'

let cache = ''
beforeEach(async () => void (cache = await mkdtemp(join(tmpdir(), 'etcdscope-cache-'))))
afterEach(() => rm(cache, { recursive: true }))

const buildFile = (name: string) => (outDir: string) => writeFile(join(outDir, name), '')

test('a slower build leaves the folder that another process is serving', async () => {
  const folder = await buildCached(cache, 1, async (outDir) => {
    await buildCached(cache, 1, buildFile('fast'))
    await buildFile('slow')(outDir)
  })
  expect(await readdir(folder)).toEqual(['fast'])
})

test('the cache keeps recent builds, but no expired or failed ones', async () => {
  await utimes(await buildCached(cache, 1, buildFile('expired')), 1, 1)
  await buildCached(cache, 2, buildFile('recent'))
  await buildCached(cache, 3, buildFile('new'))
  await expect(buildCached(cache, 4, () => Promise.reject(new Error('broken')))).rejects.toThrow('broken')
  expect(await readdir(cache)).toEqual(['2', '3'])
})
