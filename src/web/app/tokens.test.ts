import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'

import {
  clip,
  encoded,
  linearOf,
  oklchOf,
  times,
  tokensOf,
  type Theme,
  type Vec,
} from '../../node/prerender/palette.ts'

const src = fileURLToPath(new URL('..', import.meta.url))
const css = readFileSync(`${src}app/tokens.css`, 'utf8')

function labOf(linear: Vec): Vec {
  const lms = times(
    [
      [0.4122214708, 0.5363325363, 0.0514459929],
      [0.2119034982, 0.6806995451, 0.1073969566],
      [0.0883024619, 0.2817188376, 0.6299787005],
    ],
    linear,
  ).map(Math.cbrt) as unknown as Vec
  return times(
    [
      [0.2104542553, 0.793617785, -0.0040720468],
      [1.9779984951, -2.428592205, 0.4505937099],
      [0.0259040371, 0.7827717662, -0.808675766],
    ],
    lms,
  )
}

/** Of one channel: back from what a screen is sent to light. */
const linearChannel = (v: number): number => (v <= 0.04045 ? v / 12.92 : ((v + 0.055) / 1.055) ** 2.4)

/** Machado, Oliveira and Fernandes 2009, severity 1, on linear light. */
const SIGHTS: Readonly<Record<string, readonly Vec[]>> = {
  normal: [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protan: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deutan: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritan: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
}

describe.each<Theme>(['night', 'paper'])('%s', (theme) => {
  const tokens = tokensOf(css, theme)
  const linear = (name: string): Vec => linearOf(oklchOf(tokens, name))
  const luminance = (name: string): number => {
    const [r, g, b] = linear(name).map(clip) as unknown as Vec
    return 0.2126 * r + 0.7152 * g + 0.0722 * b
  }
  const contrast = (one: string, other: string): number => {
    const [low, high] = [luminance(one), luminance(other)].sort((a, b) => a - b) as [number, number]
    return (high + 0.05) / (low + 0.05)
  }
  /** OKLab × 100. */
  const distance = (one: string, other: string, sight: string): number => {
    const [a, b] = [one, other].map((name) =>
      labOf(times(SIGHTS[sight] ?? [], linear(name)).map(clip) as unknown as Vec),
    ) as [Vec, Vec]
    return 100 * Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2])
  }
  const terms = Array.from({ length: 8 }, (_, i) => `t${i + 1}`)
  const fills = Array.from({ length: 8 }, (_, i) => `f${i + 1}`)
  const after = (i: number, n: number): string => terms[(i + n) % 8] ?? ''
  const below = (pairs: readonly (readonly [string, string, number])[], least: number): string[] =>
    pairs
      .filter(([, , value]) => !(value >= least))
      .map(([one, other, value]) => `${one}/${other} ${value.toFixed(2)}`)
  const contrasts = (texts: readonly string[], grounds: readonly string[], least: number): string[] =>
    below(
      texts.flatMap((text) => grounds.map((ground) => [text, ground, contrast(text, ground)] as const)),
      least,
    )
  const distances = (
    ones: readonly string[],
    others: readonly string[],
    sight: string,
    least: number,
  ): string[] =>
    below(
      ones.flatMap((one) => others.map((other) => [one, other, distance(one, other, sight)] as const)),
      least,
    )

  test('every colour lies inside sRGB', () => {
    const names = [...tokens].filter(([, value]) => /^oklch\([^/]+\)$/.test(value)).map(([name]) => name)
    expect(names.length).toBeGreaterThan(25)
    const out = names.filter((name) => linear(name).some((v) => v < -0.002 || v > 1.002))
    expect(
      out.map(
        (name) =>
          `${name} ${linear(name)
            .map((v) => v.toFixed(4))
            .join(' ')}`,
      ),
    ).toEqual([])
  })

  test('ink reads on every ground, digits on their term', () => {
    expect(contrasts(['i1', 'i2', 'i3'], ['bg0', 'bg1', 'bg2'], 4.5)).toEqual([])
    expect(contrasts(['i1', 'i2'], ['bg3'], 4.5)).toEqual([])
    expect(contrasts(['on-term'], terms, 4.5)).toEqual([])
    expect(contrasts(['on-fill'], fills, 4.5)).toEqual([])
    expect(contrasts(terms, ['bg0', 'bg1', 'bg2'], 4.5)).toEqual([])
  })

  test('a projector that washes out half of the contrast leaves a lecture hall what it reads', () => {
    // As the filter `contrast(50%)` does: every channel, as the screen gets it, half as far from grey.
    const washed = (name: string): number => {
      const [r, g, b] = linear(name).map((v) => linearChannel(0.25 + encoded(clip(v)) / 2)) as unknown as Vec
      return 0.2126 * r + 0.7152 * g + 0.0722 * b
    }
    const left = (text: string, ground: string): readonly [string, string, number] => {
      const [low, high] = [washed(text), washed(ground)].sort((a, b) => a - b) as [number, number]
      return [text, ground, (high + 0.05) / (low + 0.05)]
    }
    // Large letters ask for 3, and what is only context for less.
    expect(below([left('i1', 'bg0'), left('i1', 'bg1'), left('i2', 'bg0'), left('i2', 'bg1')], 3)).toEqual([])
    expect(
      below(
        fills.map((fill) => left('on-fill', fill)),
        3,
      ),
    ).toEqual([])
    expect(
      below(
        terms.map((term) => left('on-term', term)),
        2,
      ),
    ).toEqual([])
    expect(
      below(
        terms.map((term) => left(term, 'bg0')),
        2,
      ),
    ).toEqual([])
  })

  test('signs stand out from their ground', () => {
    expect(contrasts(['bad'], ['bg0', 'bg1', 'bg2'], 3)).toEqual([])
    expect(contrasts(terms, fills, 3)).toEqual([])
  })

  test.each(Object.keys(SIGHTS))('a term and the next differ in %s sight', (sight) => {
    expect(terms.flatMap((term, i) => distances([term], [after(i, 1)], sight, 6))).toEqual([])
  })

  test('terms two apart differ, and no term is taken for ink or for a violation', () => {
    expect(terms.flatMap((term, i) => distances([term], [after(i, 2)], 'normal', 6))).toEqual([])
    expect(distances(terms, ['i1', 'i2', 'i3', 'i4', 'l3'], 'normal', 6)).toEqual([])
    // In other sights a violation is told by its octagon and its words.
    expect(distances(['bad'], terms, 'normal', 8)).toEqual([])
  })
})

test('no colour is made outside the tokens', () => {
  const literal = /#[0-9a-f]{3,8}\b(?![^\n]*\bid=)|\b(rgba?|hsla?|hwb|lab|lch|oklab|oklch|color)\(/i
  const files = readdirSync(src, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => /\.(css|tsx)$/.test(file) && file !== 'app/tokens.css')
  expect(files.length).toBeGreaterThan(30)
  const found = files.flatMap((file) =>
    readFileSync(src + file, 'utf8')
      .split('\n')
      .filter((line) => literal.test(line))
      .map((line) => `${file}: ${line.trim()}`),
  )
  expect(found).toEqual([])
})
