import { settingsOf, type Outage, type OutageSettings } from '../../model/claims/outage.ts'
import type { PlayedSaid } from '../../model/story/story.ts'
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

/** Plays the crash of a leader on each of the seeds. Each round of the election is a term. Where another member led by then there is no outage to measure. */
export function outages(
  dials: OutageSettings,
  { first, last }: { readonly first: number; readonly last: number },
): readonly Outage[] {
  const found: Outage[] = []
  for (let seed = first; seed <= last; seed++) {
    const played = playStory(CRASH, { seed, seedsMore: 0, settings: settingsOf(dials) })
    if (!played.ok) continue
    const [crashed, led] = played.value.stops
    const recording = played.value.runs[0]?.recording
    if (crashed === undefined || led === undefined || recording === undefined) continue
    const rounds = termOf(led) - termOf(crashed)
    found.push({ seed, micros: led.pos.at - crashed.pos.at, rounds, recording, crashed: crashed.pos })
  }
  return found
}

function termOf({ facts }: PlayedSaid): number {
  const [fact] = Object.values(facts)
  return fact?.kind === 'term' ? fact.term : 0
}
