import { describe, expect, test } from 'vitest'

import { readGuide } from '../../../node/cli/our-pages.ts'
import { allReleases, MINORS, minorNameOf, patchOf } from '../../../model/releases/release-name.ts'
import { formIn, mendedAfter, SHELVED, upgradesOf, type Shelved } from '../../../model/releases/shelf.ts'
import { shelfPage } from './shelf-page.ts'
import { typedRelease } from './typed-release.ts'

const shelved = (name: string): Shelved => SHELVED[`bug-${name}`] as Shelved

/** What a text has to name of a bug's releases: the ends of each line's range, or the line where all of it has the bug. */
function endsOf(bug: Shelved): readonly string[] {
  return MINORS.flatMap((minor) => {
    const line = allReleases().filter((one) => minorNameOf(one) === minor)
    const having = line.filter((one) => formIn(one, bug) !== null)
    if (having.length === line.length) return [minor]
    // "Up to" needs no beginning.
    return [...having.slice(0, 1).filter((one) => one !== '3.4.0'), ...having.slice(-1)]
  })
}

describe.each(['en', 'zh'] as const)('the page of the shelf, %s', (lang) => {
  const guide = readGuide(lang)
  const { rows } = shelfPage(guide)

  test('has a row with advice for every story of a bug', () => {
    const stories = [...guide.cards.keys()].filter((name) => name.startsWith('bug-'))
    expect(rows.map(({ name }) => name).toSorted()).toEqual(stories.toSorted())
    expect(rows.filter(({ advice }) => advice.length < 2)).toEqual([])
  })

  test('names the releases and the issues that the table has', () => {
    for (const row of rows)
      expect([row.name, row.releases.match(/3\.\d(\.\d+)?/g)]).toEqual([row.name, endsOf(row.shelved)])
    expect(guide.cards.get('bugs')?.text.match(/#\d+/g)).toEqual(
      rows.flatMap(({ shelved: { bug, rest = bug } }) =>
        [...new Set([bug.issue, rest.issue])].map((issue) => `#${issue}`),
      ),
    )
  })
})

test('a bug is mended where a line is rid of all its forms', () => {
  expect(mendedAfter('3.5.12', shelved('old-leader-revokes'))).toBe('3.5.13')
  expect(mendedAfter('3.5.12', shelved('silent-delete'))).toBe('3.5.18')
  expect(mendedAfter('3.5.12', shelved('members-differ'))).toBe('3.7.0')
  expect(formIn('3.5.12', shelved('watch-back-in-time'))).toBe('rest')
})

test('no upgrade that is offered brings a bug of the shelf', () => {
  for (const release of allReleases())
    for (const target of upgradesOf(release)) {
      const brought = Object.values(SHELVED).filter((one) => formIn(target, one) && !formIn(release, one))
      expect([release, patchOf(target), brought]).toEqual([release, patchOf(target), []])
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
])('"%s" is %s', (text, is) => {
  const release = typedRelease(text)
  expect(release.ok ? release.value : release.error).toBe(is)
})
