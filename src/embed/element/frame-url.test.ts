import { expect, test } from 'vitest'

import { parseUrlHash } from '../../web/api/url-state.ts'
import { buildEmbedIframeUrl } from './frame-url.ts'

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
  const url = urlFor({ scene: 'figure-8', parts: 'stage+log+timeline', lock: 'act' })
  expect(url.startsWith(`${SITE}#`)).toBe(true)
  const { state, warnings, errors } = parseUrlHash(url.slice(url.indexOf('#')))
  expect([warnings, errors]).toEqual([[], []])
  expect(state).toMatchObject({
    scene: 'figure-8',
    theme: 'dark',
    lang: 'zh',
    allow: ['https://docs.example'],
    embed: { parts: ['log', 'timeline'], controls: 'play', lock: 'act' },
  })
})

test('href accepts a full link, and other attributes override its parameters', () => {
  const url = urlFor({
    href: 'https://elsewhere.example/#v=1&seed=7&t=1.100s&controls=full&embed=stage+keys',
    controls: 'none',
  })
  const { state, errors } = parseUrlHash(url.slice(url.indexOf('#')))
  expect(errors).toEqual([])
  expect(state).toMatchObject({ seed: 7, embed: { parts: ['keys'], controls: 'none' } })
})
