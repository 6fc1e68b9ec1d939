import { writeFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { register } from 'tsx/esm/api'

import { played } from './compare-clusters.mjs'

register()
const { readGuide } = await import('../src/cli/our-pages.ts')
const { playStory } = await import('../src/engine/story/play-story.ts')
const { sourceOf } = await import('../src/story/source.ts')
const { defaultConfig } = await import('../src/run/recording/config.ts')
const { parseLabScript } = await import('../src/run/script/lab-script.ts')
const { openingOf } = await import('../src/run/script/script-opening.ts')

const NAMES = [...readGuide('en').cards.values()]
  .filter(({ name, links }) => links === null && sourceOf(name).kind === 'scene')
  .map(({ name }) => name)

/** What `RealCluster` does in the midst of a story as ours does. */
const FOR_REAL =
  'crash stop start restart pause resume wipe copy-dir put-back partition heal cut mend latency'.split(' ')

/** The guide's scenes that a real cluster of this build can play: with clients, and without settings or faults that only we have. */
export function* scenesFor(build, only = NAMES) {
  for (const name of only) {
    const run = runOf(name, build.version)
    // Nobody can type into the millisecond in which a message is on its way.
    if (run === null || run.lines.some(({ text }) => /^wait until .* on its way/.test(text))) continue
    const scene = { script: scriptOf(run, generously) }
    const opening = openingOf(`set release=${build.version}\n${scene.script}`, defaultConfig(1))
    if (!opening.ok) continue
    const { config, lines } = opening.value
    const members = config.initialCluster.length
    if (!isDeepStrictEqual(config, defaultConfig(members, build.version))) continue
    const script = scene.script
      .split('\n')
      .slice(lines - 1)
      .join('\n')
    const parsed = parseLabScript(script)
    if (!parsed.ok) throw new Error(parsed.error)
    const actions = parsed.value.map(({ action }) => action)
    /** @type {(action: import('../src/run/script/lab-script.ts').LabAction, place: number) => boolean} */
    const isOurs = (action, place) =>
      action.kind === 'input'
        ? !FOR_REAL.includes(action.input.kind) && !(action.input.kind === 'campaign' && place === 0)
        : !['etcdctl', 'wait', 'wait-until'].includes(action.kind)
    if (actions.some(isOurs) || !actions.some(({ kind }) => kind === 'etcdctl')) continue
    const own = { script: scriptOf(run, exactly), seed: run.recording.seed }
    if (timesOf(played(own.script, members, build.version, own.seed)) === timesOf(run.recording))
      yield { build, story: { name, members, script, own } }
    else console.log(`${name} is left out: as a script it is not the run that the story shows`)
  }
}

function timesOf({ inputs }) {
  return inputs.map(({ pos }) => pos.at).join()
}

/** The one run in which a story is told; null for a story of several. */
function runOf(name, release) {
  const story = playStory(readGuide('en').cards.get(name)?.text ?? '', { seed: 1, release })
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

/** `alike`: versions of etcd, by the scene that they played with the same answers. The page says so under it. */
export function noteScenes(alike) {
  const lines = NAMES.filter((name) => alike[name] !== undefined).map(
    (name) =>
      `  ${name.includes('-') ? `'${name}'` : name}: [${alike[name]
        .sort()
        .map((version) => `'${version}'`)
        .join(', ')}],`,
  )
  const text = `/** Versions of etcd, by the story that their real servers played too, each client line with the same end. Written by \`npm run test:stories -- --scenes\`. */
export const PLAYED_FOR_REAL: Readonly<Record<string, readonly string[]>> = {
${lines.join('\n')}
}
`
  writeFileSync(new URL('../src/story/played-for-real.ts', import.meta.url), text)
}
