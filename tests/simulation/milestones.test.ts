/** Checks each milestone's facts against its run, and that its words can be read within its cue, in every language. */
import { expect, test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import { readingMs } from '../../src/i18n/captions.ts'
import { p } from '../../src/i18n/text-part.ts'
import { listActivities, type Milestone } from '../../src/model/activities/activity.ts'
import type { TraceEvent } from '../../src/model/events/trace.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { CLOSE_UPS, CLUSTER_VIEW, type View } from '../../src/model/view.ts'
import { timeMilestone } from '../../src/playback/milestone-timing.ts'
import { explainMilestone, outlineMilestone } from '../../src/web/ui/captions/milestone-caption.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { findNews } from '../support/captions/news.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { coveringSeeds } from '../support/seeds.ts'
import { recordStorageScript } from '../support/storage-script.ts'

function play(recording: Recording, end: number) {
  const run = new SeekableRun(recording, [])
  run.moveTo(posAtEndOfInstant(end))
  return { milestones: run.listActivities().milestones, trace: run.sim.trace.since(0) }
}

const storage = recordStorageScript()
const RUNS = [
  play(storage.recording, storage.end),
  ...coveringSeeds(60).map((seed) => play(randomRecording(seed, 6_000_000, [], null, 500_000), 12_000_000)),
]
const VIEWS: readonly View[] = [CLUSTER_VIEW, ...CLOSE_UPS.map((kind) => ({ kind, member: 'n1' }))]

test.each(LANGS)('in %s, the words of every cue can be read in its time', (lang) => {
  const [tooLong, names] = [new Set<string>(), new Set<string>()]
  for (const { milestones } of RUNS)
    for (const { milestones: own } of listActivities(milestones).values())
      for (const milestone of own)
        for (const stage of VIEWS) {
          const timing = timeMilestone(milestone, stage.member === null ? null : stage)
          // A burst's total changes only in its number.
          if (!timing?.motionMs || timing.rank === 'background' || milestone.name === 'burst-sent') continue
          const outline = outlineMilestone(milestone, own[0], { stage }, lang)
          const parts = outline
            ? p`${outline.title} ${outline.line}`
            : explainMilestone(milestone, { stage }, lang)
          if (parts === null) continue
          names.add(milestone.name)
          const news = findNews({ parts, event: outline && milestone.event })
          const lateMs = readingMs(news) - timing.holdMs - timing.motionMs
          if (lateMs > 0)
            tooLong.add(`${milestone.name} needs ${lateMs} ms more: ${news.replace(/\d/g, '_')}`)
        }
  expect([...tooLong]).toEqual([])
  expect(names.size).toBeGreaterThan(40)
})

/** Returns whether the trace before a milestone bears out what it counts or names. `own` are its activity's milestones up to it. */
function isBorneOut(
  { event, summary }: Milestone,
  own: readonly Milestone[],
  past: readonly TraceEvent[],
): boolean {
  const requests = new Set(own.flatMap((one) => (one.event.kind === 'client-sent' ? one.event.request : [])))
  switch (summary?.kind) {
    case 'rejections': {
      if (event.kind !== 'vote') return false
      const since = past.findLastIndex((one) => one.kind === 'campaign' && one.member === event.candidate)
      const votes = past
        .slice(since)
        .flatMap((one) =>
          one.kind === 'vote' && one.candidate === event.candidate && one.reason === 'stale-log' ? one : [],
        )
        .filter(({ term, pre }) => term === event.term && pre === event.pre)
      const later = votes.filter(({ own: voter, theirs }) => voter.term > theirs.term)
      return (
        new Set(votes.map(({ member }) => member)).size === summary.count &&
        later.length === summary.laterTerms &&
        votes.length - later.length === summary.longer
      )
    }
    case 'writesSent':
      return requests.size === summary.count
    case 'writesDone':
      return (
        past.filter((one) => one.kind === 'client-done' && one.status === 'ok' && requests.has(one.request))
          .length === summary.count
      )
    case 'learned':
      return (
        event.kind === 'committed' &&
        event.from <= summary.index &&
        summary.index <= event.to &&
        past.some((one) => one.kind === 'committed' && one.leads && one.to >= summary.index)
      )
    default:
      return true
  }
}

test('what a milestone counts or names has happened in its run', () => {
  const [wrong, kinds] = [[] as string[], new Set<string | undefined>()]
  for (const [run, { milestones, trace }] of RUNS.entries())
    for (const activity of listActivities(milestones).values())
      for (const [i, milestone] of activity.milestones.entries()) {
        const { name, event, summary } = milestone
        kinds.add(summary?.kind)
        if (
          summary &&
          !isBorneOut(milestone, activity.milestones.slice(0, i + 1), trace.slice(0, event.id + 1))
        )
          wrong.push(`run ${run}: ${name} at ${event.at}`)
      }
  expect(wrong).toEqual([])
  expect([...kinds]).toEqual(expect.arrayContaining(['rejections', 'learned', 'consequence']))
})

test('every new leader is a milestone of an election, and every request’s activity ends', () => {
  for (const { milestones, trace } of RUNS) {
    const wins = milestones.filter(({ name }) => name === 'won')
    expect(wins.map(({ event }) => event.at)).toEqual(
      trace.flatMap((event) => (event.kind === 'role' && event.to === 'leader' ? event.at : [])),
    )
    const activities = listActivities(milestones)
    expect(wins.filter(({ activity }) => activities.get(activity)?.kind !== 'election')).toEqual([])
    const ended = new Set(trace.flatMap((event) => (event.kind === 'client-done' ? event.request : [])))
    const isOver = ({ event }: Milestone): boolean => event.kind !== 'client-sent' || ended.has(event.request)
    expect(
      [...activities.values()].filter((one) => one.status === 'open' && one.milestones.every(isOver)),
    ).toEqual([])
  }
})
