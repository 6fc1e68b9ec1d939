import { existsSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { listServerFlags } from '../../src/model/releases/server-flags.ts'
import { unsupportedFlagReason } from '../../src/etcd/etcdctl/unsupported-flags.ts'
import { stripExperimentalPrefix } from '../../src/model/recording/server-settings.ts'
import { MINOR_VERSIONS } from '../../src/model/releases/releases.ts'
import { isSimulatedServerFlag } from '../../src/sim/script/extract-server-flags.ts'
import { PROCEDURES } from '../conformance/procedures.ts'

const PAGE = readFileSync(new URL('../../docs/flags-and-procedures.md', import.meta.url), 'utf8')
const FLAGS = [...new Set(MINOR_VERSIONS.flatMap(listServerFlags).map(stripExperimentalPrefix))]

/** Returns the cells of each body row of the table under a heading. */
function rowsUnder(heading: string): readonly (readonly string[])[] {
  const section = PAGE.split('\n## ').find((one) => one.startsWith(heading)) ?? ''
  const lines = section.split('\n').filter((line) => line.startsWith('|'))
  return lines.slice(2).map((line) =>
    line
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  )
}

function codeSpans(cell = ''): readonly string[] {
  return [...cell.matchAll(/`([^`]+)`/g)].map(([, text = '']) => text)
}

function matches(pattern: string, flag: string): boolean {
  return new RegExp(`^${pattern.replaceAll('*', '.*')}$`).test(flag)
}

test('the docs list exactly the simulated flags', () => {
  const listed = rowsUnder('Simulated flags').flatMap(([flags]) => codeSpans(flags))
  expect(listed.toSorted()).toEqual(FLAGS.filter(isSimulatedServerFlag).toSorted())
})

test('the docs give every other flag the reason that its error gives, and list no others', () => {
  const rows = rowsUnder('Flags that are not simulated')
  const others = FLAGS.filter((flag) => !isSimulatedServerFlag(flag))
  const documented = (flag: string): string | undefined =>
    rows.find(([flags]) => codeSpans(flags).some((pattern) => matches(pattern, flag)))?.[1]
  expect(others.map((flag) => [flag, documented(flag)])).toEqual(
    others.map((flag) => [flag, unsupportedFlagReason(flag)]),
  )
  const patterns = rows.flatMap(([flags]) => codeSpans(flags))
  expect(patterns.filter((pattern) => !others.some((flag) => matches(pattern, flag)))).toEqual([])
})

test('every comparison that the docs cite exists, on the releases that they claim', () => {
  const cells = [...rowsUnder('Simulated flags'), ...rowsUnder('Procedures')].map(([, , cell = '']) => cell)
  // What follows a semicolon was not compared.
  const cited = cells.flatMap((cell) => [...(cell.split(';')[0] ?? '').matchAll(/`([^`]+)`(?: \((.*?)\))?/g)])
  for (const [, name, releases = MINOR_VERSIONS.join(', ')] of cited) {
    if (existsSync(new URL(`../conformance/${name}.test.ts`, import.meta.url))) continue
    const tested = PROCEDURES.flatMap((one) => (one.name === name ? one.releases : []))
    expect(tested.join(', '), name).toBe(releases)
  }
  expect(PROCEDURES.filter((one) => !cited.some(([, name]) => name === one.name))).toEqual([])
})
