import fc from 'fast-check'
import { expect, test } from 'vitest'

import { buildEmbedIframeUrl } from '../../../embed/element/frame-url.ts'
import { PLAYGROUND_VIEWS } from '../../../embed/element/playground.ts'
import { parseUrlHash } from '../../api/url-state.ts'
import { EMBEDDABLE_PANEL_IDS } from '../../session/store/panels.ts'
import { buildEmbedAttributes, DEFAULT_EMBED_OPTIONS, type EmbedOptions } from './embed-options.ts'

const START_HASHES = {
  story: 'playlist=raft-lecture&scene=two-leaders&step=2',
  moment: 'v=1&seed=7&t=2.000s',
}

const anyOptions: fc.Arbitrary<EmbedOptions> = fc.record({
  subject: fc.constantFrom('story', 'moment', 'playground'),
  until: fc.constantFrom(null, 2, 4),
  view: fc.constantFrom(...PLAYGROUND_VIEWS),
  timeline: fc.boolean(),
  panel: fc.constantFrom(null, ...EMBEDDABLE_PANEL_IDS),
})

test('every combination of options yields a frame URL that parses back to the same options', () => {
  fc.assert(
    fc.property(anyOptions, (options) => {
      const { subject, until, view, timeline, panel } = options
      const attributes = buildEmbedAttributes(options, START_HASHES)
      const { state, warnings, errors } = parseUrlHash(
        buildEmbedIframeUrl('', {
          attribute: (name) => attributes.get(name) ?? null,
          theme: null,
          lang: null,
          allow: '',
        }),
      )
      expect([warnings, errors]).toEqual([[], []])
      expect(state.embed?.parts).toEqual(
        subject === 'playground'
          ? ['narration']
          : [panel, 'narration', timeline && 'timeline'].filter(Boolean),
      )
      expect(state.embed?.playground).toBe(subject === 'playground' ? view : undefined)
      expect(state.embed?.clip).toEqual(
        subject === 'story' && until !== null ? { first: 1, last: until - 1 } : undefined,
      )
      expect(state.scene).toBe(subject === 'story' ? 'two-leaders' : null)
      expect([state.seed, state.at?.at]).toEqual(subject === 'moment' ? [7, 2_000_000] : [null, undefined])
    }),
  )
})

test('default values are omitted', () => {
  expect(Object.fromEntries(buildEmbedAttributes(DEFAULT_EMBED_OPTIONS, START_HASHES))).toEqual({
    scene: 'two-leaders',
    step: '2',
  })
})
