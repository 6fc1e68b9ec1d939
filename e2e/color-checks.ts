import type { Page } from '@playwright/test'
import type { RecordedInput } from '../src/model/recording/recording.ts'
import { COLOR_TOKENS } from '../src/renderer/graphics/mark.ts'

/**
 * Finds colors that are not design tokens. Also checks that a violation or a lost quorum shows in red, and that nothing on
 * the stage of a cluster without faults or failed requests does.
 */
export function findColorProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(inspectColors, COLOR_TOKENS)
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
  const api = window.etcdscope!
  const { status, stage } = api.drawn()
  const inputs = (api.recording().inputs as readonly RecordedInput[])
    .map(({ input }) => input)
    .filter(({ kind }) => kind !== 'traffic')
  // The API lists no responses, so this accepts only puts, each of which adds a revision if it succeeds.
  const { revision } = api.state()
  const haveAllSucceeded = inputs.every(
    (input) => input.kind === 'client' && input.request.verb === 'put' && revision > inputs.length,
  )
  const isFaultless = stage !== null && haveAllSucceeded && status === 'healthy'
  const hasFailed = stage !== null && (api.state().violations.length > 0 || status === 'no-quorum')
  let red = 0
  for (const element of document.body.querySelectorAll('*')) {
    if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue
    if (element.closest('defs, option, canvas') !== null) continue
    for (const [property, value] of paintedProperties(element))
      for (const color of extractColors(value)) {
        const token = known.get(color)
        if (token === 'bad') red++
        if (token === 'bad' && isFaultless && element.closest('[data-testid=stage]') !== null)
          problems.add(`red without a failure: ${property} of ${describeElement(element)}`)
        if (token === undefined && !(property === 'box-shadow' && shadows.includes(color)))
          problems.add(`no token: ${property} ${color} of ${describeElement(element)}`)
      }
  }
  if (hasFailed && red === 0) problems.add('the cluster has failed, but nothing is red')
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

  function describeElement(element: Element): string {
    const text = element.getAttribute('aria-label') ?? element.textContent ?? ''
    return `${element.tagName.toLowerCase()}.${element.getAttribute('class') ?? ''} "${text.trim().slice(0, 30)}"`
  }
}
