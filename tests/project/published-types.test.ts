import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, expect, test } from 'vitest'

import { buildNpmPackage } from '../../tools/release/npm-package.mjs'

/** A third-party project in a temporary directory, with the package installed as it would be released. */

const modules = fileURLToPath(new URL('../../node_modules', import.meta.url))
const projectDir = mkdtempSync(join(tmpdir(), 'etcdscope-types-'))
mkdirSync(join(projectDir, 'node_modules/etcdscope'), { recursive: true })
buildNpmPackage(join(projectDir, 'node_modules/etcdscope'))
for (const name of ['react', 'csstype', '@types'])
  symlinkSync(join(modules, name), join(projectDir, 'node_modules', name))
const options = { module: 'preserve', jsx: 'react-jsx', strict: true, noEmit: true, types: [] }
writeFileSync(join(projectDir, 'tsconfig.json'), JSON.stringify({ compilerOptions: options }))
afterAll(() => rmSync(projectDir, { recursive: true }))

const RIGHT = `
  import type { MomentSnapshot } from 'etcdscope'
  import type {} from 'etcdscope/react'
  const cluster = document.querySelector('etcd-scope')!
  const { exit }: { exit: number } = await cluster.act('crash leader', { watch: true })
  const { leader }: MomentSnapshot = await cluster.state()
  await cluster.load({ recording: await cluster.recording() })
  document.addEventListener('etcdscope:election', ({ detail }) => console.log(detail.term + 1, leader, exit))
  document.querySelector('iframe')!.contentWindow?.etcdscope?.on('commit', ({ index }) => console.log(index + 1))
  export const page = <etcd-scope scene="two-leaders" step={2} theme="dark" className="wide">A text.</etcd-scope>`
const WRONG = `
  await document.querySelector('etcd-scope')!.step(1, 'second')
  export const page = <etcd-scope theme="night" />`

test('the published types accept correct embedding code and reject mistakes, including in JSX', () => {
  writeFileSync(join(projectDir, 'right.tsx'), RIGHT)
  writeFileSync(join(projectDir, 'wrong.tsx'), WRONG)
  const { stdout } = spawnSync(process.execPath, [join(modules, '.bin/tsgo')], {
    cwd: projectDir,
    encoding: 'utf8',
  })
  expect(stdout.match(/^\S.*error.*/gm)).toEqual([
    expect.stringMatching(/^wrong.*'"second"' is not assignable to parameter of type 'StepUnit/),
    expect.stringMatching(/^wrong.*'"night"' is not assignable to type '"(dark|light)" \| "(dark|light)"/),
  ])
})
