import { expect, expectTypeOf, test } from 'vitest'

import { parseUrlHash } from '../web/session/url/parse-url.ts'
import { buildEmbedIframeUrl, figureName } from './frame-url.ts'
import type { ShowView, EtcdScopeAttributes } from './api.d.ts'
import type { PlaygroundView, ViewName } from '../model/view.ts'
import type { Lock } from '../web/session/store/app-state.ts'

const SITE = 'https://docs.example/etcdscope/'

function urlFor(attributes: Readonly<Record<string, string>>): string {
  return buildEmbedIframeUrl(SITE, {
    attribute: (name) => attributes[name] ?? null,
    theme: 'dark',
    lang: 'zh',
    allow: 'https://docs.example',
  })
}

test('the element’s attributes produce a URL that the app parses without errors', () => {
  const url = urlFor({ scene: 'figure-8', parts: 'stage+disk+timeline', lock: 'act' })
  expect(url.startsWith(`${SITE}#`)).toBe(true)
  const { state, errors } = parseUrlHash(url.slice(url.indexOf('#')))
  expect(errors).toEqual([])
  expect(state).toMatchObject({
    scene: 'figure-8',
    theme: 'dark',
    lang: 'zh',
    allow: ['https://docs.example'],
    embed: ['disk', 'timeline'],
    controls: 'play',
    lock: 'act',
  })
})

test('href accepts a full link, and other attributes override its parameters', () => {
  const url = urlFor({
    href: 'https://elsewhere.example/#v=1&seed=7&t=1.100s&controls=full&embed=stage+disk',
    controls: 'none',
  })
  const { state, errors } = parseUrlHash(url.slice(url.indexOf('#')))
  expect(errors).toEqual([])
  expect(state).toMatchObject({ seed: 7, embed: ['disk'], controls: 'none' })
})

test('parts overrides the parts in href', () => {
  expect(urlFor({ href: '#embed=stage+disk', parts: 'stage' })).toContain('embed=stage&')
})

test.each([
  'parts',
  'scene',
  'lesson',
  'exercise',
  'step',
  'until',
  'controls',
  'lock',
  'select',
  'release',
  'view',
])('the attribute %s cannot inject a URL key', (name) => {
  for (const value of ['stage&seed=9', 'stage%26seed=9', '#&seed=9', '\ud800&seed=9']) {
    const { state, errors } = parseUrlHash(new URL(urlFor({ playground: '', [name]: value })).hash)
    expect([state.seed, errors.length]).toEqual([null, 1])
    expect(state.embed).not.toBeNull()
  }
})

test.each([
  ['scene=figure-8', 'figure-8'],
  ['lesson=votes&step=2', 'lesson-votes'],
  ['playground', 'playground-cluster'],
  ['demo=election', 'demo-election'],
  ['href=%23seed=1', null],
  ['scene=../votes', null],
])('the files of %s are named %s', (attributes, name) => {
  expect(figureName((key) => new URLSearchParams(attributes).get(key))).toBe(name)
})

test('the published types name the page’s views and locks', () => {
  expectTypeOf<ShowView['view']>().toEqualTypeOf<ViewName | undefined>()
  expectTypeOf<EtcdScopeAttributes['view']>().toEqualTypeOf<PlaygroundView | undefined>()
  expectTypeOf<EtcdScopeAttributes['lock']>().toEqualTypeOf<Exclude<Lock, 'all'> | '1' | undefined>()
})
