import { describe, expect, test } from 'vitest'

import { LANGS } from '../../base/lang.ts'
import { ETCD_BUGS, isReleaseInRanges, type EtcdBug } from './bugs.ts'
import { InvariantMonitor } from '../../sim/cluster/checkers/invariant-monitor.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import { allReleases, compareReleases, MINOR_VERSIONS, minorVersionOf } from './release-name.ts'
import { readGuide } from '../../node/read-guide.ts'
import { summarizeSideBySideRuns } from '../../i18n/side-by-side-summary.ts'
import { playBuiltInStory } from '../../../tests/support/play-story.ts'

/** An etcd-io/etcd issue and the releases that it affects. */
interface EtcdIssue {
  readonly issue: number
  readonly releases: string
}

/** The bug of a story. `rest` is a second variant, also covered by the story, that was fixed later. */
interface StoryBug {
  readonly bug: EtcdIssue
  readonly rest?: EtcdIssue
}

/** The bugs that have a story, by page name, in the order of `bugs.md`. */
const BUG_STORIES: Readonly<Record<string, StoryBug>> = {
  'bug-truncated-entries-return': { bug: ETCD_BUGS['resurrects-truncated-entries'] },
  'bug-members-differ': { bug: ETCD_BUGS['txn-drops-reads'] },
  'bug-stale-read': { bug: ETCD_BUGS['read-index-reuses-id'] },
  'bug-lone-write': { bug: ETCD_BUGS['applies-before-save'] },
  'bug-revision-goes-back': { bug: ETCD_BUGS['forgets-compacted-revision'] },
  'bug-index-before-data': { bug: ETCD_BUGS['saves-index-before-rows'] },
  'bug-watch-back-in-time': {
    bug: ETCD_BUGS['watches-from-the-start'],
    rest: ETCD_BUGS['watches-too-early'],
  },
  'bug-old-leader-revokes': { bug: ETCD_BUGS['stale-leader-revokes-leases'] },
  'bug-silent-delete': {
    bug: ETCD_BUGS['compacts-last-tombstone'],
    rest: ETCD_BUGS['compacts-last-tombstone'].remains,
  },
  'bug-alarm-breaks-start': { bug: ETCD_BUGS['leaves-index-behind'] },
}

const isFixed = ({ bug }: StoryBug): boolean => !isReleaseInRanges(allReleases().at(-1)!, bug.releases)

test('the catalog links each bug to its story', () => {
  const links = Object.values<EtcdBug>(ETCD_BUGS).flatMap(({ story, issue }) =>
    story ? [[story, issue]] : [],
  )
  for (const [story, issue] of links) {
    const { bug, rest } = BUG_STORIES[story!]!
    expect([bug.issue, rest?.issue]).toContain(issue)
  }
  expect(new Set(links.map(([story]) => story))).toEqual(new Set(Object.keys(BUG_STORIES)))
})

test.each(Object.entries(BUG_STORIES))('%s: each violation is blamed on its bug', (name, { bug }) => {
  const { steps, runs } = playBuiltInStory(name)
  const { run, pos } = steps.at(-1)!
  const player = RecordingPlayer.start(runs[run]!.recording)
  const monitor = new InvariantMonitor(player.sim)
  player.runTo(pos, monitor.observe)
  expect(monitor.violations).not.toEqual([])
  for (const { allowedBy } of monitor.violations) expect(allowedBy).toMatchObject({ issue: bug.issue })
})

test.each(Object.entries(BUG_STORIES).filter(([, story]) => !isFixed(story)))(
  '%s: only the run with the bug violates an invariant',
  (name) => expect(playBuiltInStory(name).steps.at(-1)?.beside?.violated).toEqual([expect.any(String), null]),
)

test.each(Object.entries(BUG_STORIES).filter(([, story]) => isFixed(story)))(
  '%s: the last affected release violates an invariant, the next one does not, and the difference is visible',
  (name, { bug }) => {
    const { steps, runs } = playBuiltInStory(name)
    const { beside, run } = steps.at(-1) ?? {}
    const own = runs[run ?? 0]?.recording.config
    if (beside == null || own === undefined) throw new Error('it ends with two runs')
    const next = allReleases().find((one) => compareReleases(one, own.release) > 0)
    expect(beside.recording.config).toEqual({ ...own, release: next })
    expect(
      [own.release, beside.recording.config.release].map((one) => isReleaseInRanges(one, bug.releases)),
    ).toEqual([true, false])
    expect(beside.violated).toEqual([expect.any(String), null])
    const [affected, fixed] = summarizeSideBySideRuns(own, beside, 'en')
    expect(affected.rows).not.toEqual(fixed.rows)
  },
)

/**
 * Returns the versions that a bug's description must name: both ends of each affected range, or just the minor version
 * if all its patches are affected.
 */
function expectedVersions({ bug, rest = bug }: StoryBug): readonly string[] {
  return MINOR_VERSIONS.flatMap((minor) => {
    const line = allReleases().filter((one) => minorVersionOf(one) === minor)
    const affected = line.filter((one) =>
      [bug, rest].some(({ releases }) => isReleaseInRanges(one, releases)),
    )
    if (affected.length === line.length) return [minor]
    // A range that starts at the oldest known release is written as "up to X", without its start.
    return [...affected.slice(0, 1).filter((one) => one !== '3.4.0'), ...affected.slice(-1)]
  })
}

describe.each(LANGS)('bugs.md (%s)', (lang) => {
  const { cards } = readGuide(lang)
  const { text } = cards.get('bugs')!

  test('lists every bug story, with the releases that have the bug', () => {
    const stories = [...cards.keys()].filter((name) => name.startsWith('bug-'))
    expect(Object.keys(BUG_STORIES).toSorted()).toEqual(stories.toSorted())
    const rows = [...text.matchAll(/^- \[.+\]\(bugs\/([\w-]+)\.md\) · (.+)$/gm)]
    expect(rows.map(([, name, releases]) => [name, releases!.match(/3\.\d(\.\d+)?/g)])).toEqual(
      Object.entries(BUG_STORIES).map(([name, bug]) => [name, expectedVersions(bug)]),
    )
  })

  test('names the issues of the bugs', () => {
    expect(text.match(/#\d+/g)).toEqual(
      Object.values(BUG_STORIES).flatMap(({ bug, rest = bug }) =>
        [...new Set([bug.issue, rest.issue])].map((issue) => `#${issue}`),
      ),
    )
  })
})
