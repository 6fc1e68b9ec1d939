import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

import { ETCD_BUGS, isReleaseInRanges } from './bugs.ts'
import { LOW_SEVERITY_BUGS } from './low-severity-bugs.ts'
import { MINOR_VERSIONS, defaultPatchRelease } from './release-name.ts'

/** The rows of the table in docs/etcd-fixes.md. */
const ROWS = readFileSync(new URL('../../../docs/etcd-fixes.md', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => /^\| (#|source|commit|CVE|GHSA)/.test(line))
  .map((line) => line.split('|').map((cell) => cell.trim()))
  .map(([, issues = '', releases = '', , here = '']) => ({ issues, releases, here }))

it('the table marks as modeled exactly the bugs in the code, with the same issues and releases', () => {
  const documented = ROWS.flatMap(({ issues, releases, here }) => {
    const name = /^modeled: `(.*)`$/.exec(here)?.[1]
    const issue = /^#(\d+)/.exec(issues)?.[1]
    return name === undefined ? [] : [{ name, issue: issue === undefined ? null : Number(issue), releases }]
  })
  const ours = Object.entries({ ...ETCD_BUGS, ...LOW_SEVERITY_BUGS }).map(([name, { issue, releases }]) => ({
    name,
    issue,
    releases,
  }))
  const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1)
  expect(documented.toSorted(byName)).toEqual(ours.toSorted(byName))
})

it('every fix in the table has a recognized status', () => {
  expect(ROWS.length).toBeGreaterThan(90)
  const known =
    /^(open: .+|modeled: (`[a-z\d-]+`|as fixed, in every release)|cannot happen here, because .+)$/
  expect(ROWS.filter(({ here }) => !known.test(here))).toEqual([])
})

it('an unmodeled fix is marked open exactly if a default release still has the bug', () => {
  const unmodeled = ROWS.filter(({ here }) => /^open|as fixed/.test(here))
  const affectsDefaultRelease = (releases: string): boolean =>
    MINOR_VERSIONS.some((minor) => isReleaseInRanges(defaultPatchRelease(minor), releases))
  expect(
    unmodeled.filter(({ here, releases }) => here.startsWith('open') !== affectsDefaultRelease(releases)),
  ).toEqual([])
})
