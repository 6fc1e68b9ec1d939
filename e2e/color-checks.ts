import type { Page } from '@playwright/test'

/** Names of the color tokens in `tokens.css`. */
const TOKENS: readonly string[] = [
  ...['bg0', 'bg1', 'bg2', 'bg3', 'l1', 'l2', 'l3', 'i1', 'i2', 'i3', 'i4', 'on-term', 'on-fill', 'bad'],
  ...Array.from({ length: 8 }, (_, i) => [`t${i + 1}`, `f${i + 1}`]).flat(),
]

/**
 * Finds colors that are not design tokens, and checks that the error color (vermilion) appears if and only if an
 * invariant is violated.
 */
export function findColorProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(inspectColors, TOKENS)
}

/**
 * Runs in the browser, so it must be self-contained. Skips the canvas, which has no styles to read and is painted from
 * the same tokens.
 */
function inspectColors(tokens: readonly string[]): readonly string[] {
  // Halfway through a transition, such as a hover, a color lies between two tokens.
  for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish()
  const problems = new Set<string>()
  const probe = document.createElement('i')
  document.body.append(probe)
  const known = new Map(
    tokens.map((name) => {
      probe.style.color = `var(--${name})`
      return [stripAlpha(getComputedStyle(probe).color), name]
    }),
  )
  probe.style.boxShadow = 'var(--float)'
  const shadows = extractColors(getComputedStyle(probe).boxShadow)
  probe.remove()
  let vermilion = 0
  for (const element of document.body.querySelectorAll('*')) {
    if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue
    if (element.closest('defs, option, canvas') !== null) continue
    for (const [property, value] of paintedProperties(element))
      for (const color of extractColors(value)) {
        const token = known.get(color)
        if (token === 'bad') vermilion++
        if (token === 'bad' && !hasViolation())
          problems.add(`vermilion: ${property} of ${describeElement(element)}`)
        if (token === undefined && !(property === 'box-shadow' && shadows.includes(color)))
          problems.add(`no token: ${property} ${color} of ${describeElement(element)}`)
      }
  }
  if (hasViolation() && vermilion === 0) problems.add('an invariant is violated, but nothing is vermilion')
  return [...problems]

  /** Returns the CSS properties with which the element paints a color, and their values. */
  function paintedProperties(element: Element): readonly (readonly [string, string])[] {
    const style = getComputedStyle(element)
    const paints: [string, string][] = []
    const add = (property: string, drawn = true): void => {
      if (drawn) paints.push([property, style.getPropertyValue(property)])
    }
    if (element instanceof SVGGeometryElement || element instanceof SVGTextContentElement) {
      add('fill')
      add('stroke', parseFloat(style.strokeWidth) > 0)
      return paints
    }
    if (element instanceof SVGElement) return paints
    const hasText = [...element.childNodes].some(
      (node) => node.nodeType === 3 && node.textContent?.trim() !== '',
    )
    add('color', hasText || element.matches('input, select, textarea'))
    add('background-color')
    add('background-image')
    add('box-shadow')
    for (const side of ['top', 'right', 'bottom', 'left'])
      add(`border-${side}-color`, parseFloat(style.getPropertyValue(`border-${side}-width`)) > 0)
    add('outline-color', style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) > 0)
    return paints
  }

  /** Extracts the colors from a CSS value without their alpha, skipping fully transparent ones. */
  function extractColors(value: string): readonly string[] {
    return (value.match(/(?:rgba?|oklch|oklab|color|hsla?|lab|lch)\([^()]*\)/g) ?? [])
      .filter((color) => !/(?:, 0|\/ 0)\)$/.test(color))
      .map(stripAlpha)
  }

  function stripAlpha(color: string): string {
    return color.replace(/ ?\/ ?[\d.]+\)$/, ')')
  }

  function hasViolation(): boolean {
    const api = (window as unknown as { etcdscope: { state(): { violations: readonly unknown[] } } })
      .etcdscope
    return api.state().violations.length > 0
  }

  function describeElement(element: Element): string {
    const text = element.getAttribute('aria-label') ?? element.textContent ?? ''
    return `${element.tagName.toLowerCase()}.${element.getAttribute('class') ?? ''} "${text.trim().slice(0, 30)}"`
  }
}
