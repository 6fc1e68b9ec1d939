import {
  failoverSettingsToOverrides,
  type FailoverSample,
  type FailoverSettings,
} from '../../model/claims/outage.ts'
import type { PlayedStoryCaption } from '../../model/story/story.ts'
import { playStory } from './play-story.ts'

const CRASH = `# A leader crashes

\`\`\`lab
set members=5
campaign n1
wait until leader
wait 500ms
check n1 leads
crash n1
\`\`\`

It is down in {term of n1}.

\`\`\`lab
wait until somebody leads
\`\`\`

Another one leads in {term}.`

/**
 * Crashes the leader once per seed and measures the time and the number of terms until there is a new one. Skips seeds
 * in which n1 is not the leader at the crash.
 */
export function measureFailovers(
  settings: FailoverSettings,
  { first, last }: { readonly first: number; readonly last: number },
): readonly FailoverSample[] {
  const found: FailoverSample[] = []
  for (let seed = first; seed <= last; seed++) {
    const played = playStory(CRASH, { seed, extraSeeds: 0, settings: failoverSettingsToOverrides(settings) })
    if (!played.ok) continue
    const [crashed, led] = played.value.steps
    const recording = played.value.runs[0]?.recording
    if (crashed === undefined || led === undefined || recording === undefined) continue
    const rounds = termOf(led) - termOf(crashed)
    found.push({ seed, micros: led.pos.at - crashed.pos.at, rounds, recording, crashed: crashed.pos })
  }
  return found
}

function termOf({ values }: PlayedStoryCaption): number {
  const [fact] = Object.values(values)
  return fact?.kind === 'term' ? fact.term : 0
}
