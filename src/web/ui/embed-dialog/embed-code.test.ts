import fc from 'fast-check'
import { expect, test } from 'vitest'

import { parseHash } from '../../api/url-state.ts'
import { EMBEDDED_LENSES } from '../../session/store/lenses.ts'
import { CODE, type CodeKind } from './embed-code.ts'
import { attributesOf, partsOf, RATIOS, USUAL, type EmbedWishes, type Openings } from './embed-wishes.ts'

const SITE = 'https://docs.example/etcdscope/'
const OPENINGS: Openings = {
  story: 'playlist=one-lecture&scene=two-leaders&step=2',
  moment: 'v=1&seed=7&t=2.000s',
  start: 'v=1&seed=7&t=0.000s+0',
}

const wishes: fc.Arbitrary<EmbedWishes> = fc.record({
  opens: fc.constantFrom(null, 'story', 'moment', 'start'),
  narration: fc.boolean(),
  tape: fc.boolean(),
  lens: fc.constantFrom(null, ...EMBEDDED_LENSES),
  fixed: fc.boolean(),
  ratio: fc.constantFrom(...RATIOS),
  theme: fc.constantFrom(null, 'paper', 'night'),
  lang: fc.constantFrom(null, 'en', 'zh'),
  controls: fc.constantFrom('none', 'play', 'full'),
  moves: fc.boolean(),
  breaks: fc.boolean(),
})

function codeOf(kind: CodeKind, wished: EmbedWishes, title = 'Two leaders'): string {
  return CODE[kind]({
    site: SITE,
    wishes: wished,
    attributes: attributesOf(wished, OPENINGS),
    title,
    picture: {
      src: 'own.svg',
      width: 720,
      height: 378,
      alt: 'n1 leads [here] & "n5" <there>.',
      sentence: 'Who {leads}?',
    },
    file: 'etcdscope-2.000s.svg',
    link: `${SITE}#scene=two-leaders`,
  })
}

test('whatever an author chooses, the frame’s address says it, and the page takes it as it stands', () => {
  fc.assert(
    fc.property(wishes, fc.constantFrom<CodeKind>('html', 'mdx'), (wished, kind) => {
      const [, hash = ''] = /src="[^"#]*(#[^"]*)"/.exec(codeOf(kind, wished)) ?? []
      const { state, notes, refusals } = parseHash(hash)
      expect([notes, refusals]).toEqual([[], []])
      expect(['stage', ...(state.embed?.parts ?? [])].join('+')).toBe(partsOf(wished))
      expect([state.theme, state.lang]).toEqual([wished.theme ?? 'auto', wished.lang])
      expect(state.embed).toMatchObject({
        controls: wished.controls,
        lock: wished.moves ? (wished.breaks ? null : 'act') : wished.breaks ? 'seek' : 'all',
      })
      expect([state.scene, state.seed]).toEqual(
        (wished.opens ?? 'story') === 'story' ? ['two-leaders', null] : [null, 7],
      )
      expect(state.at?.at).toBe({ story: undefined, moment: 2_000_000, start: 0 }[wished.opens ?? 'story'])
    }),
  )
})

test('a title with a quote in it stays inside its attribute, and a description inside its brackets', () => {
  const named = USUAL
  expect(codeOf('html', named, 'Who "leads"?')).toContain('title="Who &quot;leads&quot;?"')
  expect(codeOf('element', named)).toContain('&lt;there>')
  expect(codeOf('markdown', named)).toBe(
    `[![n1 leads \\[here\\] & "n5" \\<there>.](etcdscope-2.000s.svg)](${SITE}#scene=two-leaders)\n\nWho {leads}?`,
  )
})

test('what goes without saying is not said', () => {
  const code = codeOf('element', USUAL)
  expect(code).toContain('<etcd-scope scene="two-leaders" step="2" title="Two leaders">')
})

test.each(['html', 'element', 'mdx'] as const)(
  'the code of the kind %s holds the picture, its size and its sentence',
  (kind) => {
    expect(codeOf(kind, USUAL)).toMatch(
      /<img width="720" height="378" .*alt="n1 leads.*" src="own.svg" \/>\s+<p>Who &#123;leads&#125;\?<\/p>/,
    )
  },
)
