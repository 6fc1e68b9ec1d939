import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'

import { fromBase64url } from './base64url.ts'

test('decodes with or without padding, and rejects other characters', () => {
  for (const text of ['_-8', '_-8=', ' _-8\n']) expect(fromBase64url(text)).toEqual(Uint8Array.of(255, 239))
  for (const text of ['AQ==', 'AR']) expect(fromBase64url(text)).toEqual(Uint8Array.of(1))
  for (const text of ['', '==', 'A', 'A=Q', 'AQ===', 'A Q', 'AQ+', 'AQé'])
    expect(fromBase64url(text)).toBeNull()
})

// V8 stops optimizing regular expressions once a process has compiled many, and a loop then takes stack for each character.
test('decodes the largest imported data directories without regex optimization', () => {
  const script = `import('./src/base/base64url.ts').then((m) => console.log('%s', m.fromBase64url('A'.repeat(2 ** 24)).length))`
  const args = ['--no-regexp-optimization', '--import', './tools/load-typescript.mjs', '--eval', script]
  expect(Number(execFileSync('node', args, { encoding: 'utf8' }))).toBe(12 * 2 ** 20)
})
