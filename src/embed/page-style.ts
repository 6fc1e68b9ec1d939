/** Reads the colors and the font of the page around a figure, however the site implements its themes. */
import type { PageFontFace, PageStyle } from './protocol.ts'

/**
 * Styles a hidden element in the shadow root, so that the browser resolves the custom properties to plain values.
 * `Canvas` is the color behind a page that sets no background.
 */
export const PROBE_CSS = `background-color:var(--etcdscope-background,Canvas);color:var(--etcdscope-text);outline-color:var(--etcdscope-accent);font-family:var(--etcdscope-font)`

/** @param probe An element with `PROBE_CSS` in the shadow root of `element`. */
export function readPageStyle(element: Element, probe: Element): PageStyle {
  const style = getComputedStyle(probe)
  const isSet = (name: string): boolean => style.getPropertyValue(`--etcdscope-${name}`) !== ''
  const behind = listAncestors(element).map((one) => getComputedStyle(one).backgroundColor)
  const background = blend(
    isSet('background') ? [style.backgroundColor, ...behind] : [...behind, style.backgroundColor],
  )
  // The text is the better sign of the page's theme, because its background may be an image.
  const looksDark = isSet('background') ? isDark(background) : !isDark(blend([style.color]))
  const forced = matchMedia('(forced-colors: active)').matches ? null : element.getAttribute('theme')
  const theme = forced === 'light' || forced === 'dark' ? forced : looksDark ? 'dark' : 'light'
  return {
    theme,
    background: isDark(background) === (theme === 'dark') ? `rgb(${background.join(' ')})` : null,
    text: isSet('text') ? style.color : null,
    accent: isSet('accent') ? style.outlineColor : null,
    font: style.fontFamily,
    fontFaces: findFontFaces(style.fontFamily),
  }
}

/** Calls `onChange` whenever the page's style around `element` may have changed, until `signal` aborts. */
export function watchPageStyle(element: Element, onChange: () => void, signal: AbortSignal): void {
  const ancestors = listAncestors(element)
  // Sites switch themes with a class or an attribute, on the root, the body or a wrapper.
  const observer = new MutationObserver(onChange)
  for (const ancestor of ancestors) observer.observe(ancestor, { attributes: true })
  signal.addEventListener('abort', () => observer.disconnect())
  // A color with a transition has its new value only at the end.
  const onTransitionEnd = ({ target }: Event): void => {
    if (ancestors.includes(target as Element)) onChange()
  }
  addEventListener('transitionend', onTransitionEnd, { signal })
  addEventListener('resize', onChange, { signal })
  for (const query of ['(prefers-color-scheme: dark)', '(forced-colors: active)'])
    matchMedia(query).addEventListener('change', onChange, { signal })
}

/** Returns the element and its ancestors, innermost first, also across shadow roots. */
function listAncestors(element: Element): readonly Element[] {
  const { parentNode } = element
  const parent = parentNode instanceof ShadowRoot ? parentNode.host : element.parentElement
  return parent === null ? [element] : [element, ...listAncestors(parent)]
}

/** Red, green and blue, from 0 to 255. */
type Rgb = readonly [number, number, number]

/** Returns the color that these layers of CSS colors show together. The first is on top. */
function blend(layers: readonly string[]): Rgb {
  const context = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })
  if (context === null) return [255, 255, 255]
  for (const color of layers.toReversed()) {
    context.fillStyle = color
    context.fillRect(0, 0, 1, 1)
  }
  const [red = 0, green = 0, blue = 0] = context.getImageData(0, 0, 1, 1).data
  return [red, green, blue]
}

function isDark([red, green, blue]: Rgb): boolean {
  return 0.299 * red + 0.587 * green + 0.114 * blue <= 140
}

const FONT_DESCRIPTORS = { weight: 'font-weight', style: 'font-style', unicodeRange: 'unicode-range' }

/** Returns the page's `@font-face` rules for the families in a `font-family` list. */
function findFontFaces(fontFamily: string): readonly PageFontFace[] {
  const unquote = (name: string): string => name.trim().replaceAll(/["']/g, '')
  const families = fontFamily.toLowerCase().split(',').map(unquote)
  return [...document.styleSheets].flatMap(listFontRules).flatMap(({ style, parentStyleSheet }) => {
    const family = unquote(style.getPropertyValue('font-family'))
    if (!families.includes(family.toLowerCase())) return []
    const base = parentStyleSheet?.href ?? document.baseURI
    const source = style
      .getPropertyValue('src')
      .replaceAll(/url\("((?:[^"\\]|\\.)*)"\)/g, (_, url: string) => `url("${new URL(url, base).href}")`)
    const descriptors = Object.entries(FONT_DESCRIPTORS)
      .map(([key, property]) => [key, style.getPropertyValue(property)] as const)
      .filter(([, value]) => value !== '')
    return { family, source, descriptors: Object.fromEntries(descriptors) }
  })
}

function listFontRules(sheet: CSSStyleSheet | null): readonly CSSFontFaceRule[] {
  try {
    return [...(sheet?.cssRules ?? [])].flatMap((rule) =>
      rule instanceof CSSImportRule
        ? listFontRules(rule.styleSheet)
        : rule instanceof CSSFontFaceRule
          ? rule
          : [],
    )
  } catch {
    // A style sheet from another origin cannot be read.
    return []
  }
}
