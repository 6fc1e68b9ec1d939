import { expect, test } from 'vitest'

import { parseHash } from '../../web/api/url-state.ts'
import { frameAddress } from './frame-address.ts'

const SITE = 'https://docs.example/etcdscope/'

function addressOf(attributes: Readonly<Record<string, string>>): string {
  return frameAddress(SITE, {
    attribute: (name) => attributes[name] ?? null,
    theme: 'night',
    lang: 'zh',
    allow: 'https://docs.example',
  })
}

test('attributes of the element are an address that the page takes as it stands', () => {
  const address = addressOf({ scene: 'figure-8', parts: 'stage+log+tape', lock: 'act' })
  expect(address.startsWith(`${SITE}#`)).toBe(true)
  const { state, notes, refusals } = parseHash(address.slice(address.indexOf('#')))
  expect([notes, refusals]).toEqual([[], []])
  expect(state).toMatchObject({
    scene: 'figure-8',
    theme: 'night',
    lang: 'zh',
    allow: ['https://docs.example'],
    embed: { parts: ['log', 'tape'], controls: 'play', lock: 'act' },
  })
})

test('a link of the page can be given whole, and attributes change it', () => {
  const address = addressOf({
    href: 'https://elsewhere.example/#v=1&seed=7&t=1.100s&controls=full&embed=stage+keys',
    controls: 'none',
  })
  const { state, refusals } = parseHash(address.slice(address.indexOf('#')))
  expect(refusals).toEqual([])
  expect(state).toMatchObject({ seed: 7, embed: { parts: ['keys'], controls: 'none' } })
})
