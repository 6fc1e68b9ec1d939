import type { ColorToken } from '../../renderer/graphics/mark.ts'

export type Theme = 'dark' | 'light'
export type Vec3 = readonly [number, number, number]

/**
 * Returns a theme's custom properties from `app/tokens.css`, taken from `:root` and theme blocks. Later declarations
 * win.
 */
export function parseThemeTokens(css: string, theme: Theme): ReadonlyMap<string, string> {
  const found = new Map<string, string>()
  for (const [, selector = '', body = ''] of css.matchAll(/(?<![^{}])([^{}]+)\{([^{}]*)\}/g)) {
    const named = [...selector.matchAll(/data-theme='(\w+)'/g)].map(([, name]) => name)
    if (!selector.includes(':root') && named.length === 0) continue
    if (named.length > 0 && !named.includes(theme)) continue
    for (const [, name = '', value = ''] of body.matchAll(/(?<![\w-])--([\w-]+):([^;]+)/g))
      found.set(name, value.trim())
  }
  return found
}

export function resolveOklch(tokens: ReadonlyMap<string, string>, name: string): Vec3 {
  const text = (tokens.get(name) ?? '').replaceAll(
    /var\(--([\w-]+)\)/g,
    (_, key: string) => tokens.get(key) ?? '',
  )
  const numbers = /^oklch\(([\d.]+) ([\d.]+) ([\d.]+)\)$/.exec(text)
  if (numbers === null) throw new Error(`--${name} is not an opaque oklch color: ${text}`)
  return [Number(numbers[1]), Number(numbers[2]), Number(numbers[3])]
}

export const multiplyMatrix = (m: readonly Vec3[], [x, y, z]: Vec3): Vec3 =>
  m.map(([a, b, c]) => a * x + b * y + c * z) as unknown as Vec3

/** Converts an OKLCH color to linear sRGB, using Björn Ottosson's matrices. */
export function oklchToLinearRgb([l, c, h]: Vec3): Vec3 {
  const angle = (h * Math.PI) / 180
  const lab: Vec3 = [l, c * Math.cos(angle), c * Math.sin(angle)]
  const lms = multiplyMatrix(
    [
      [1, 0.3963377774, 0.2158037573],
      [1, -0.1055613458, -0.0638541728],
      [1, -0.0894841775, -1.291485548],
    ],
    lab,
  ).map((v) => v ** 3) as unknown as Vec3
  return multiplyMatrix(
    [
      [4.0767416621, -3.3077115913, 0.2309699292],
      [-1.2684380046, 2.6097574011, -0.3413193965],
      [-0.0041960863, -0.7034186147, 1.707614701],
    ],
    lms,
  )
}

/** Applies the sRGB transfer function to one linear channel. */
export const linearToSrgb = (v: number): number =>
  v <= 0.0031308 ? 12.92 * v : 1.055 * v ** (1 / 2.4) - 0.055
export const clampToUnit = (v: number): number => Math.min(1, Math.max(0, v))

/** Returns a function that resolves a theme's color token to `#rrggbb`, which every SVG viewer supports. */
function hexPalette(css: string, theme: Theme): (token: ColorToken) => string {
  const tokens = parseThemeTokens(css, theme)
  const cache = new Map<ColorToken, string>()
  return (token) => {
    const known = cache.get(token)
    if (known !== undefined) return known
    const channels = oklchToLinearRgb(resolveOklch(tokens, token)).map((v) =>
      Math.round(255 * clampToUnit(linearToSrgb(v))),
    )
    const hex = `#${channels.map((v) => v.toString(16).padStart(2, '0')).join('')}`
    cache.set(token, hex)
    return hex
  }
}

export function buildHexPalettes(css: string): Readonly<Record<Theme, (token: ColorToken) => string>> {
  return { light: hexPalette(css, 'light'), dark: hexPalette(css, 'dark') }
}
