import type { ColourToken } from '../../web/scene/mark.ts'

export type Theme = 'night' | 'paper'
export type Vec = readonly [number, number, number]

/** Declarations of every block whose selector names the theme, or neither; later ones win. `css`: `app/tokens.css`. */
export function tokensOf(css: string, theme: Theme): ReadonlyMap<string, string> {
  const found = new Map<string, string>()
  for (const [, selector = '', body = ''] of css.matchAll(/([^{}]+)\{([^{}]*)\}/g)) {
    const named = [...selector.matchAll(/data-theme='(\w+)'/g)].map(([, name]) => name)
    if (!selector.includes(':root') && named.length === 0) continue
    if (named.length > 0 && !named.includes(theme)) continue
    for (const [, name = '', value = ''] of body.matchAll(/--([\w-]+):\s*([^;]+);/g))
      found.set(name, value.trim())
  }
  return found
}

export function oklchOf(tokens: ReadonlyMap<string, string>, name: string): Vec {
  const text = (tokens.get(name) ?? '').replaceAll(
    /var\(--([\w-]+)\)/g,
    (_, key: string) => tokens.get(key) ?? '',
  )
  const numbers = /^oklch\(([\d.]+) ([\d.]+) ([\d.]+)\)$/.exec(text)
  if (numbers === null) throw new Error(`--${name} is no opaque oklch colour: ${text}`)
  return [Number(numbers[1]), Number(numbers[2]), Number(numbers[3])]
}

export const times = (m: readonly Vec[], [x, y, z]: Vec): Vec =>
  m.map(([a, b, c]) => a * x + b * y + c * z) as unknown as Vec

/** Light of the three channels, by Björn Ottosson's matrices. */
export function linearOf([l, c, h]: Vec): Vec {
  const angle = (h * Math.PI) / 180
  const lab: Vec = [l, c * Math.cos(angle), c * Math.sin(angle)]
  const lms = times(
    [
      [1, 0.3963377774, 0.2158037573],
      [1, -0.1055613458, -0.0638541728],
      [1, -0.0894841775, -1.291485548],
    ],
    lab,
  ).map((v) => v ** 3) as unknown as Vec
  return times(
    [
      [4.0767416621, -3.3077115913, 0.2309699292],
      [-1.2684380046, 2.6097574011, -0.3413193965],
      [-0.0041960863, -0.7034186147, 1.707614701],
    ],
    lms,
  )
}

/** Of one channel, from light to what a screen is sent. */
export const encoded = (v: number): number => (v <= 0.0031308 ? 12.92 * v : 1.055 * v ** (1 / 2.4) - 0.055)
export const clip = (v: number): number => Math.min(1, Math.max(0, v))

/** The tokens of a theme as `#rrggbb`, which every reader of SVG files knows. */
function hexPalette(css: string, theme: Theme): (token: ColourToken) => string {
  const tokens = tokensOf(css, theme)
  const known = new Map<ColourToken, string>()
  return (token) => {
    const channels = linearOf(oklchOf(tokens, token)).map((v) => Math.round(255 * clip(encoded(v))))
    const hex = known.get(token) ?? `#${channels.map((v) => v.toString(16).padStart(2, '0')).join('')}`
    known.set(token, hex)
    return hex
  }
}

export function palettesOf(css: string): Readonly<Record<Theme, (token: ColourToken) => string>> {
  return { paper: hexPalette(css, 'paper'), night: hexPalette(css, 'night') }
}
