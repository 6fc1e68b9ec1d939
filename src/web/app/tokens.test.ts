import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import {
  clampToUnit,
  linearToSrgb,
  oklchToLinearRgb,
  resolveOklch,
  multiplyMatrix,
  parseThemeTokens,
  type Theme,
  type Vec3,
} from '../../node/prerender/palette.ts'

const css = readFileSync(new URL('tokens.css', import.meta.url), 'utf8')

function linearToOklab(linear: Vec3): Vec3 {
  const lms = multiplyMatrix(
    [
      [0.4122214708, 0.5363325363, 0.0514459929],
      [0.2119034982, 0.6806995451, 0.1073969566],
      [0.0883024619, 0.2817188376, 0.6299787005],
    ],
    linear,
  ).map(Math.cbrt) as unknown as Vec3
  return multiplyMatrix(
    [
      [0.2104542553, 0.793617785, -0.0040720468],
      [1.9779984951, -2.428592205, 0.4505937099],
      [0.0259040371, 0.7827717662, -0.808675766],
    ],
    lms,
  )
}

/** Converts one gamma-encoded sRGB channel to linear light. */
const linearChannel = (v: number): number => (v <= 0.04045 ? v / 12.92 : ((v + 0.055) / 1.055) ** 2.4)

/** Color vision deficiency matrices for linear RGB, from Machado, Oliveira and Fernandes 2009, severity 1. */
const VISION_MATRICES: Readonly<Record<string, readonly Vec3[]>> = {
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

describe.each<Theme>(['dark', 'light'])('%s', (theme) => {
  const tokens = parseThemeTokens(css, theme)
  const linear = (name: string): Vec3 => oklchToLinearRgb(resolveOklch(tokens, name))
  const luminance = (name: string): number => {
    const [r, g, b] = linear(name).map(clampToUnit) as unknown as Vec3
    return 0.2126 * r + 0.7152 * g + 0.0722 * b
  }
  const contrast = (one: string, other: string): number => {
    const [low, high] = [luminance(one), luminance(other)].sort((a, b) => a - b) as [number, number]
    return (high + 0.05) / (low + 0.05)
  }
  /** Returns the OKLab distance (× 100) between two color tokens under a type of color vision. */
  const distance = (one: string, other: string, vision: string): number => {
    const [a, b] = [one, other].map((name) =>
      linearToOklab(
        multiplyMatrix(VISION_MATRICES[vision] ?? [], linear(name)).map(clampToUnit) as unknown as Vec3,
      ),
    ) as [Vec3, Vec3]
    return 100 * Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2])
  }
  const terms = Array.from({ length: 8 }, (_, i) => `t${i + 1}`)
  const fills = Array.from({ length: 8 }, (_, i) => `f${i + 1}`)
  const after = (i: number, n: number): string => terms[(i + n) % 8] ?? ''
  const below = (pairs: readonly (readonly [string, string, number])[], minimum: number): string[] =>
    pairs
      .filter(([, , value]) => !(value >= minimum))
      .map(([one, other, value]) => `${one}/${other} ${value.toFixed(2)}`)
  const contrasts = (texts: readonly string[], backgrounds: readonly string[], minimum: number): string[] =>
    below(
      texts.flatMap((text) =>
        backgrounds.map((background) => [text, background, contrast(text, background)] as const),
      ),
      minimum,
    )
  const distances = (
    ones: readonly string[],
    others: readonly string[],
    vision: string,
    minimum: number,
  ): string[] =>
    below(
      ones.flatMap((one) => others.map((other) => [one, other, distance(one, other, vision)] as const)),
      minimum,
    )

  test('every color is within the sRGB gamut', () => {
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

  test('text has 4.5:1 contrast on every background and term color', () => {
    expect(contrasts(['i1', 'i2', 'i3'], ['bg0', 'bg1', 'bg2'], 4.5)).toEqual([])
    expect(contrasts(['i1', 'i2'], ['bg3'], 4.5)).toEqual([])
    expect(contrasts(['on-term'], terms, 4.5)).toEqual([])
    expect(contrasts(['on-fill'], fills, 4.5)).toEqual([])
    expect(contrasts(terms, ['bg0', 'bg1', 'bg2'], 4.5)).toEqual([])
  })

  test('presentation mode stays legible on a projector that loses half the contrast', () => {
    // Mimics the `contrast(50%)` filter: each encoded channel moves halfway to gray.
    const washed = (name: string): number => {
      const [r, g, b] = linear(name).map((v) =>
        linearChannel(0.25 + linearToSrgb(clampToUnit(v)) / 2),
      ) as unknown as Vec3
      return 0.2126 * r + 0.7152 * g + 0.0722 * b
    }
    const left = (text: string, background: string): readonly [string, string, number] => {
      const [low, high] = [washed(text), washed(background)].sort((a, b) => a - b) as [number, number]
      return [text, background, (high + 0.05) / (low + 0.05)]
    }
    // Large text needs 3:1, and secondary information less.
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

  test('red text, and text on red, have 4.5:1 contrast', () => {
    expect(contrasts(['bad'], ['bg0', 'bg1', 'bg2', 'bad-fill', 'on-term'], 4.5)).toEqual([])
  })

  test('graphics have 3:1 contrast against their backgrounds', () => {
    expect(contrasts(terms, fills, 3)).toEqual([])
  })

  test.each(Object.keys(VISION_MATRICES))(
    'consecutive terms are distinguishable with %s vision',
    (vision) => {
      expect(terms.flatMap((term, i) => distances([term], [after(i, 1)], vision, 6))).toEqual([])
    },
  )

  test('terms two apart differ, and no term color resembles the text or violation color', () => {
    expect(terms.flatMap((term, i) => distances([term], [after(i, 2)], 'normal', 6))).toEqual([])
    expect(distances(terms, ['i1', 'i2', 'i3', 'i4', 'l3'], 'normal', 6)).toEqual([])
    // With color blindness, a failure is identified by its shape or its label instead.
    expect(distances(['bad'], terms, 'normal', 8)).toEqual([])
  })
})
