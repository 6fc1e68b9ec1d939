import { describe, expect, test } from 'vitest'

import { readGuide } from '../../../node/cli/read-guide.ts'
import {
  allReleases,
  MINOR_VERSIONS,
  minorVersionOf,
  patchNumberOf,
} from '../../../model/releases/release-name.ts'
import {
  bugVariantInRelease,
  firstFixedRelease,
  BUG_CATALOG,
  upgradeTargets,
  type CatalogedBug,
} from '../../../model/releases/bug-catalog.ts'
import { parseBugCatalogPage } from '../../../model/story/bug-catalog-page.ts'
import { parseReleaseInput } from './parse-release-input.ts'

const shelved = (name: string): CatalogedBug => BUG_CATALOG[`bug-${name}`] as CatalogedBug

/**
 * Returns the versions that a bug's description must name: both ends of each affected range, or just the minor version
 * if all its patches are affected.
 */
function expectedVersions(bug: CatalogedBug): readonly string[] {
  return MINOR_VERSIONS.flatMap((minor) => {
    const line = allReleases().filter((one) => minorVersionOf(one) === minor)
    const affected = line.filter((one) => bugVariantInRelease(one, bug) !== null)
    if (affected.length === line.length) return [minor]
    // A range that starts at the oldest known release is written as "up to X", without its start.
    return [...affected.slice(0, 1).filter((one) => one !== '3.4.0'), ...affected.slice(-1)]
  })
}

describe.each(['en', 'zh'] as const)('bug catalog page (%s)', (lang) => {
  const guide = readGuide(lang)
  const { rows } = parseBugCatalogPage(guide)

  test('has a row with advice for every bug story', () => {
    const stories = [...guide.cards.keys()].filter((name) => name.startsWith('bug-'))
    expect(rows.map(({ name }) => name).toSorted()).toEqual(stories.toSorted())
    expect(rows.filter(({ advice }) => advice.length < 2)).toEqual([])
  })

  test('names the same releases and issue numbers as the bug table', () => {
    for (const row of rows)
      expect([row.name, row.releases.match(/3\.\d(\.\d+)?/g)]).toEqual([
        row.name,
        expectedVersions(row.entry),
      ])
    expect(guide.cards.get('bugs')?.text.match(/#\d+/g)).toEqual(
      rows.flatMap(({ entry: { bug, rest = bug } }) =>
        [...new Set([bug.issue, rest.issue])].map((issue) => `#${issue}`),
      ),
    )
  })
})

test('a bug counts as fixed in the first release that has none of its variants', () => {
  expect(firstFixedRelease('3.5.12', shelved('old-leader-revokes'))).toBe('3.5.13')
  expect(firstFixedRelease('3.5.12', shelved('silent-delete'))).toBe('3.5.18')
  expect(firstFixedRelease('3.5.12', shelved('members-differ'))).toBe('3.7.0')
  expect(bugVariantInRelease('3.5.12', shelved('watch-back-in-time'))).toBe('rest')
})

test('no suggested upgrade introduces a cataloged bug', () => {
  for (const release of allReleases())
    for (const target of upgradeTargets(release)) {
      const introduced = Object.values(BUG_CATALOG).filter(
        (one) => bugVariantInRelease(target, one) && !bugVariantInRelease(release, one),
      )
      expect([release, patchNumberOf(target), introduced]).toEqual([release, patchNumberOf(target), []])
    }
})

test.each([
  ['3.5.12', '3.5.12'],
  [' v3.5.12-0', '3.5.12'],
  ['etcd Version: 3.5.12 Git SHA: e7b3bb6cc Go Version: go1.20.13', '3.5.12'],
  ['| 10.0.0.1:2379 | 8e9e05c52164694d | 3.6.4 | 20 kB |', '3.6.4'],
  ['', 'empty'],
  ['3.5', 'partial'],
  ['newest', 'partial'],
  ['3.3.27', 'unknown'],
  ['3.5.99', 'unknown'],
])('parses "%s" as %s', (text, expected) => {
  const release = parseReleaseInput(text)
  expect(release.ok ? release.value : release.error).toBe(expected)
})
