import { expect, test } from 'vitest'

import { PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { driveSession } from '../support/session-driver.ts'
import { drawTestStage } from '../support/worlds.ts'

const VIEWS = [{}, { logs: { notation: false, end: null, entry: null } }]
const ADD = 'etcdctl member add n6 --peer-urls=http://127.0.0.1:62380'
const ANY_HINT = /\d needed|needs \d of|quorum (\d|is|stays|line)|\d (\w+ )?behind|survivable/

/** Returns every caption of a run, and every text of its ring and its Logs view. */
function listTexts(recording: Recording, to: number, hidesHints: boolean): readonly string[] {
  const texts = new Set<string>()
  for (const sample of samplePlayback(recording, {
    from: PLAYGROUND_START_POS.at,
    to,
    stepMs: 300,
    hidesHints,
  })) {
    const { world, events, at, viewMs } = sample
    texts.add(sample.captionIfPaused().text)
    // A commit is explained only where playback rests on it.
    const restedAt = events.findLast((event) => event.kind === 'committed' && event.leads)?.at ?? null
    for (const view of [...VIEWS, { restedAt }])
      for (const mark of drawTestStage(world, { events, at, viewMs, hidesHints, isFreePlay: true, ...view })
        .marks) {
        texts.add((mark.kind === 'text' ? mark.text : mark.item?.text) ?? '')
        if (mark.id.endsWith(':quorum') && mark.kind !== 'text') texts.add('quorum line')
      }
  }
  return [...texts]
}

test.each<[string, string[], RegExp[]]>([
  [
    'a missed write',
    ['crash n5', 'wait 200ms', 'etcdctl put a 1'],
    [
      /survivable/,
      /1 (entry )?behind/,
      /5 voters: 3 needed/,
      /acks, 3 needed/,
      /acks at n3, 3 needed/,
      /quorum line/,
    ],
  ],
  [
    'an election',
    ['crash n3', 'wait 2s'],
    [/needs 3 of 5/, /quorum is 3/, /votes?, 3 needed/, /votes for n\d, 3 needed/],
  ],
  ['a new member', [ADD], [/voters, quorum 3 → 4/, /voters: quorum 3 → 4/]],
  ['a refused member', ['crash n4', 'crash n5', 'wait 200ms', ADD], [/3 up, 4 needed/]],
])('hidesHints hides the hints of %s', async (_, lines, hints) => {
  const { session } = await driveSession({ play: false })
  for (const line of [...lines, 'wait 500ms']) await session.runLine(line, false)
  const [recording, to] = [session.recording(), session.playhead()]
  session.dispose()
  const shown = listTexts(recording, to, false).join('\n')
  for (const hint of hints) expect(shown).toMatch(hint)
  expect(listTexts(recording, to, true).filter((text) => ANY_HINT.test(text))).toEqual([])
})
