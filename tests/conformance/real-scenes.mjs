import { isDeepStrictEqual } from 'node:util'

import { readGuide } from '../../src/node/cli/our-pages.ts'
import { playStory } from '../../src/sim/story/play-story.ts'
import { sourceOf } from '../../src/model/story/source.ts'
import { defaultConfig } from '../../src/model/recording/config.ts'
import { NEWEST } from '../../src/model/releases/releases.ts'
import { parseLabScript } from '../../src/model/script/lab-script.ts'
import { openingOf } from '../../src/model/script/script-opening.ts'
import { played } from './compare-clusters.mjs'

const { cards } = readGuide('en')
const NAMES = [...cards.values()]
  .filter(({ name, links }) => links === null && sourceOf(name).kind === 'scene')
  .map(({ name }) => name)

/** Inputs that `RealCluster` supports in the middle of a story. */
const FOR_REAL =
  'crash stop start restart pause resume wipe copy-dir put-back partition heal cut mend latency'.split(' ')

/** The guide's scenes that real clusters of `releases` can play, as `{ release, scene }`. */
export function playableScenes(
  /** @type {readonly import('../../src/model/releases/releases.ts').Release[]} */ releases,
) {
  // Playing a story is slow, and only one that sets a release can be playable on some releases alone.
  const candidates = NAMES.filter(
    (name) => /\brelease=/.test(cards.get(name)?.text ?? '') || sceneOf(name, NEWEST) !== null,
  )
  return releases.flatMap((release) =>
    candidates.flatMap((name) => {
      const scene = sceneOf(name, release)
      return scene === null ? [] : [{ release, scene }]
    }),
  )
}

/**
 * A scene as a lab script. Null unless it has clients and uses no setting or fault that only the simulation has.
 * @returns {{ name: string, members: number, script: string, own: { script: string, seed: number } } | null}
 */
function sceneOf(name, release) {
  const run = runOf(name, release)
  // Nobody can type into the millisecond in which a message is on its way.
  if (run === null || run.lines.some(({ text }) => /^wait until .* on its way/.test(text))) return null
  const scene = { script: scriptOf(run, generously) }
  const opening = openingOf(`set release=${release}\n${scene.script}`, defaultConfig(1))
  if (!opening.ok) return null
  const { config, lines } = opening.value
  const members = config.initialCluster.length
  if (!isDeepStrictEqual(config, defaultConfig(members, release))) return null
  const script = scene.script
    .split('\n')
    .slice(lines - 1)
    .join('\n')
  const parsed = parseLabScript(script)
  if (!parsed.ok) throw new Error(parsed.error)
  const actions = parsed.value.map(({ action }) => action)
  /** @type {(action: import('../../src/model/script/lab-script.ts').LabAction, place: number) => boolean} */
  const isOurs = (action, place) =>
    action.kind === 'input'
      ? !FOR_REAL.includes(action.input.kind) && !(action.input.kind === 'campaign' && place === 0)
      : !['etcdctl', 'wait', 'wait-until'].includes(action.kind)
  if (actions.some(isOurs) || !actions.some(({ kind }) => kind === 'etcdctl')) return null
  const own = { script: scriptOf(run, exactly), seed: run.recording.seed }
  // The script must reproduce the run that the story shows.
  const isSameRun = timesOf(played(own.script, members, release, own.seed)) === timesOf(run.recording)
  return isSameRun ? { name, members, script, own } : null
}

function timesOf({ inputs }) {
  return inputs.map(({ pos }) => pos.at).join()
}

/** The one run in which a story is told; null for a story of several. */
function runOf(name, release) {
  const story = playStory(cards.get(name)?.text ?? '', { seed: 1, release })
  if (!story.ok) return null
  const { runs, stops } = story.value
  return stops.some(({ run }) => run !== stops[0].run) ? null : runs[stops[0].run]
}

/** Its lines as lab script, which knows no conditions: `waiting` gives what stands in the place of one. */
function scriptOf({ lines }, waiting) {
  const isCondition = (line) => /^wait until (?!(leader|healthy|committed)$)/.test(line?.text ?? '')
  return lines
    .map((line, i) => {
      if (isCondition(line)) return waiting(line)
      const isWaited = /^wait until /.test(lines[i + 1]?.text ?? '') && /etcdctl .*[^&]$/.test(line.text)
      return isWaited ? `${line.text} &` : line.text
    })
    .join('\n')
}

/** Real servers get as long for each condition as ours took, and a little more. */
function generously({ text, from, to }) {
  // A real process needs seconds to start, also one that dies at once: until then the others count it as connected.
  if (/ up to date$| stops\b/.test(text)) return `wait ${Math.ceil((to.at - from.at) / 1000) + 5000}ms`
  return /everybody is up$/.test(text) && from.at < 1_000_000
    ? 'wait until leader\nwait 300ms'
    : `wait ${Math.ceil((to.at - from.at) / 1000) + 500}ms`
}

function exactly({ from, to }) {
  return `wait ${to.at - from.at}us`
}
