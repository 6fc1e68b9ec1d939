import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

import { BUGS, isAmong } from './bugs.ts'
import { LESSER_BUGS } from './lesser-bugs.ts'
import { MINORS, usualPatch } from './release-name.ts'

/** Rows of the table in docs/etcd-fixes.md. */
const ROWS = readFileSync(new URL('../../../docs/etcd-fixes.md', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => /^\| (#|source|commit|CVE|GHSA)/.test(line))
  .map((line) => line.split('|').map((cell) => cell.trim()))
  .map(([, issues = '', releases = '', , here = '']) => ({ issues, releases, here }))

it('every bug of the code stands in the table, with its issue and its releases, and no other is called modelled', () => {
  const told = ROWS.flatMap(({ issues, releases, here }) => {
    const name = /^modelled: `(.*)`$/.exec(here)?.[1]
    const issue = /^#(\d+)/.exec(issues)?.[1]
    return name === undefined ? [] : [{ name, issue: issue === undefined ? null : Number(issue), releases }]
  })
  const ours = Object.entries({ ...BUGS, ...LESSER_BUGS }).map(([name, { issue, releases }]) => ({
    name,
    issue,
    releases,
  }))
  const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1)
  expect(told.toSorted(byName)).toEqual(ours.toSorted(byName))
})

it('says of each correction what becomes of it here', () => {
  expect(ROWS.length).toBeGreaterThan(90)
  const known =
    /^(open: .+|modelled: (`[a-z\d-]+`|as fixed, in every release)|cannot happen here, because .+)$/
  expect(ROWS.filter(({ here }) => !known.test(here))).toEqual([])
})

it('calls a row open, and not modelled, where a usual release has the mistake and ours has not', () => {
  const unplayed = ROWS.filter(({ here }) => /^open|as fixed/.test(here))
  const isUsual = (releases: string): boolean => MINORS.some((minor) => isAmong(usualPatch(minor), releases))
  expect(unplayed.filter(({ here, releases }) => here.startsWith('open') !== isUsual(releases))).toEqual([])
})
