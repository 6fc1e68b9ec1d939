import { describe, expect, test } from 'vitest'

import { LANGS } from '../../../../base/lang.ts'
import { toKubeRequest } from '../../worker/codec.ts'
import { getStoryInsideView } from '../../../../story/page/side-view.ts'
import { RecordingPlayer } from '../../../../sim/cluster/player.ts'
import { listDrawnItems, type Mark } from '../../../../renderer/graphics/mark.ts'
import { buildStillFrameDrawing } from '../../../../renderer/still-drawing.ts'
import { firstStoryRun, playBuiltInStory } from '../../../../../tests/support/play-story.ts'
import { drawCloseUp, findTextProblems, STAGES } from '../../../../../tests/support/close-up-drawing.ts'
import { samplePlayback } from '../../../../../tests/support/playback-samples.ts'
import { getStoryStills } from '../../../../../tests/support/story-stills.ts'
import { getChange } from '../../renderer/change-text.ts'
import { rotateColumns } from '../../../../../tests/support/scale.ts'

/** The revisions close-up of a Kubernetes store, on the recordings of the real control plane. */

const STORIES = ['apply', 'resource-version', 'too-old', 'quorum', 'secrets']
/** A story's stage at 1366x768, 1024x768, 768x1024 and 390x844, and on a small phone. */
const SIZES = [
  { width: 1366, height: 490 },
  { width: 1024, height: 490 },
  { width: 768, height: 700 },
  { width: 390, height: 440 },
  { width: 360, height: 320 },
]

function stillsOf(name: string) {
  return getStoryStills(`kubernetes-${name}`)
}

function textsOf(marks: readonly Mark[]): readonly string[] {
  return marks.flatMap((mark) => (mark.kind === 'text' && mark.opacity > 0.5 ? mark.text : []))
}

/** Returns the texts in the picture of each step, on a desktop. */
function listStepTexts(name: string): readonly string[] {
  return stillsOf(name).map((still) =>
    textsOf(buildStillFrameDrawing(still, 'en', { size: SIZES[0]! })).join('|'),
  )
}

test.for(STORIES)('no step of %s has text that is under 12 px, cut off or covered', (name) => {
  const problems = new Set<string>()
  for (const [step, still] of stillsOf(name).entries())
    for (const [i, size] of SIZES.entries())
      for (const lang of rotateColumns(step + i, LANGS))
        for (const problem of findTextProblems(buildStillFrameDrawing(still, lang, { size }), {
          x: 0,
          y: 0,
          ...size,
        }))
          problems.add(`${size.width} px, ${lang}: ${problem}`)
  expect([...problems]).toEqual([])
})

describe('the picture shows what each caption claims', () => {
  test('kubectl apply leads to five objects, each with its writer, and the rest is only counted', () => {
    const { revisions } = stillsOf('apply').at(-1)!.inside!.storage
    const objects = revisions!.rows.flatMap(({ object }) => object ?? [])
    const changes = objects.map((object) => `${object.type} ${getChange(object).kind} ${object.writer}`)
    expect([...new Set(changes)].sort()).toEqual([
      'Deployment created kubectl-client-side-apply',
      'Deployment status kube-controller-manager',
      'Pod bound null',
      'Pod created kube-controller-manager',
      'ReplicaSet created kube-controller-manager',
      'ReplicaSet status kube-controller-manager',
    ])
    expect(revisions!.lanes).toHaveLength(5)
    expect(listStepTexts('apply').at(-1)).toContain(`+${revisions!.keyCount - 5} keys`)
  })

  test('resourceVersion is the revision, a stale one costs a read, and a race a failed compare', () => {
    const [created = '', read = '', , stale, , race] = listStepTexts('resource-version')
    const [, revision] = /stored at revision (\d+)/.exec(created) ?? []
    expect(read).toContain(`OK: mod_revision is ${revision}`)
    expect(read).toContain(`resourceVersion}|${revision}|`)
    expect(stale).toContain('Range: read the current state')
    expect(race).toMatch(/if mod_revision = (\d+)\|compare failed: mod_revision is (?!\1)/)
  })

  test('the watches do not reach etcd, and the lists do', () => {
    const [, served, refused, listed, compacted, expired] = listStepTexts('too-old')
    for (const step of [served, refused]) expect(step).not.toMatch(/Range|Txn/)
    expect(served).toMatch(/watch: (\d+), (\d+)\|watch cache\|\d+\|\1\|\2\|/)
    expect(refused).toMatch(/watch: 410\|watch cache\|nothing before \d+\|kubectl/)
    expect(listed).toMatch(/Range: read at revision \d+\|OK/)
    expect(compacted).not.toContain('blue')
    expect(expired).toContain('required revision has been compacted')
  })

  test('a controller’s write follows a watch', () => {
    expect(
      listStepTexts('apply')
        .map((step) => step.includes('|watch|'))
        .slice(1, 6),
    ).toEqual([false, true, true, true, true])
  })

  test('without a quorum, the cache answers for a while, and both controllers exit and stay down', () => {
    const steps = listStepTexts('quorum')
    expect(steps[4]).toContain('list: 200|watch cache')
    expect(steps[8]).toContain('list: 429|watch cache|reloading')
    expect(steps.map((step) => step.split('|exited').length - 1)).toEqual([0, 0, 0, 0, 0, 2, 2, 2, 2, 2, 2])
  })

  test('the write that meets the leader’s crash is forwarded to it, and never stored', () => {
    const { recording } = firstStoryRun('kubernetes-quorum')
    const player = RecordingPlayer.start(recording)
    player.runTo(playBuiltInStory('kubernetes-quorum').steps[2]!.pos)
    const events = player.sim.trace.since(0)
    const lost = events.flatMap((event) => toKubeRequest(event) ?? []).findLast(({ verb }) => verb === 'txn')!
    expect(lost.state).toBe('error')
    expect(events).toContainEqual(
      expect.objectContaining({ kind: 'sent', type: 'MsgProp', to: 'n1', request: lost.request }),
    )
    expect(listStepTexts('quorum')[2]).not.toContain('configmaps/default/two')
  })

  test('the password is drawn only in the WAL’s bytes or a typed command, and is written only once', () => {
    const stills = stillsOf('secrets')
    for (const { inside } of stills)
      expect(JSON.stringify(inside!.storage.revisions)).not.toContain('hunter2')
    const [plain, encrypted, again] = stills.flatMap(({ inside }) => inside!.excerpt ?? [])
    expect(plain).toMatchObject({ match: 'hunter2', matches: 1 })
    expect(again).toMatchObject({ offset: plain!.offset, matches: 1 })
    expect(encrypted!.before).toContain('/registry/secrets/default/db')
    expect(encrypted!.offset).toBeGreaterThan(plain!.offset)
  })
})

test('an object travels from its writer through the API server and etcd, before its bar appears', () => {
  const { steps, runs } = playBuiltInStory('kubernetes-apply')
  const [from, to] = [steps[1]!.pos.at, steps[2]!.pos.at + 1]
  const inside = getStoryInsideView(steps[2]!.sideView)!.member
  const seen: string[] = []
  for (const sample of samplePlayback(runs[0]!.recording, {
    from,
    to,
    stepMs: 50,
    inside,
    focus: 'revisions',
  })) {
    const marks = drawCloseUp(sample, 'revisions', { size: STAGES.desktop })
    expect(new Set(marks.map(({ id }) => id)).size).toBe(marks.length)
    const items = listDrawnItems(marks.filter(({ opacity }) => opacity > 0.5))
    for (const { id, kind, text } of items)
      if (kind === 'token' || (kind === 'revision' && text?.includes('replicasets') === true))
        seen.push(kind === 'token' ? id.replace(/^index:.*/, 'drop') : 'bar')
  }
  expect([...new Set(seen)]).toEqual(['exchange:send', 'exchange:call', 'drop', 'bar'])
})
