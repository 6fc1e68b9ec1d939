import type { Page } from '@playwright/test'

/** Finds text on the page that is too small, clipped, partly covered or overlapping other text. */
export function findTextLayoutProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(inspectText)
}

/**
 * Runs in the browser, so it must be self-contained. The minimum font size is 11 px for SVG and glyph text, and 14 px
 * for all other text.
 */
function inspectText(): readonly string[] {
  interface Box {
    readonly left: number
    readonly right: number
    readonly top: number
    readonly bottom: number
  }
  interface TextRun {
    readonly element: Element
    /**
     * Bounding boxes of the letters, without line spacing. Rotated text is approximated by several boxes along its
     * baseline.
     */
    readonly boxes: readonly Box[]
  }
  interface Overlay {
    readonly element: Element
    readonly box: Box
    readonly isTransient: boolean
  }
  const problems = new Set<string>()
  const overlays = findOverlays()
  const textRuns: TextRun[] = []
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const element = node.parentElement
    if (element === null || (node.textContent ?? '').trim() === '' || isVisuallyHidden(element)) continue
    const svg = element.closest('svg')
    const size = parseFloat(getComputedStyle(element).fontSize) * (svg === null ? 1 : scaleOf(element))
    const glyph = svg !== null || element.closest('[role=img], [data-glyph], kbd') !== null
    if (size < (glyph ? 10.9 : 13.9)) problems.add(`${size.toFixed(1)} px: ${describeElement(element)}`)
    const boxes = svg === null ? htmlTextBoxes(node, element, size) : svgTextBoxes(element)
    if (boxes.length > 0) textRuns.push({ element, boxes })
  }
  const exposed = textRuns.filter(({ element, boxes }) => {
    const cover = overlays.filter((one) => !one.element.contains(element) && isAbove(one.element, element))
    if (cover.some(({ box }) => boxes.every((own) => contains(box, own)))) return false
    // Text under a sticky list header can be scrolled into view, and a member's card can be closed.
    if (cover.some(({ box, isTransient }) => isTransient && boxes.some((own) => overlaps(box, own, 0))))
      return false
    if (cover.some(({ box }) => boxes.some((own) => overlaps(box, own, 2))))
      problems.add(`half covered: ${describeElement(element)}`)
    return true
  })
  for (const [i, one] of exposed.entries())
    for (const other of exposed.slice(i + 1)) {
      // The box of an SVG text includes its spans.
      if (other.element instanceof SVGTSpanElement && one.element.contains(other.element)) continue
      if (!one.boxes.some((a) => other.boxes.some((b) => overlaps(a, b, 1.5)))) continue
      problems.add(`texts overlap: ${describeElement(one.element)} and ${describeElement(other.element)}`)
    }
  return [...problems]

  /**
   * Returns one box per line of an HTML text node, clipped to its ancestors. Reports unintended clipping as a problem.
   */
  function htmlTextBoxes(node: Node, element: Element, size: number): readonly Box[] {
    const range = document.createRange()
    range.selectNodeContents(node)
    const bounds = range.getBoundingClientRect()
    let visible: Box = bounds
    for (
      let ancestor: Element | null = element;
      ancestor !== null && ancestor !== document.body;
      ancestor = ancestor.parentElement
    ) {
      const style = getComputedStyle(ancestor)
      if (style.position === 'fixed') break
      if (style.overflowX === 'visible' && style.overflowY === 'visible') continue
      const box = ancestor.getBoundingClientRect()
      const scrolls = /auto|scroll/.test(style.overflowX + style.overflowY)
      const isIntentional = style.textOverflow === 'ellipsis' || style.maskImage !== 'none'
      const gone = visible.bottom <= box.top || visible.top >= box.bottom
      if (!scrolls && !isIntentional && !gone && overflows(visible, box))
        problems.add(`cut off: ${describeElement(element)}`)
      visible = intersection(visible, box)
    }
    const inset = size * 0.24
    return [...range.getClientRects()]
      .map((line) =>
        intersection(
          {
            ...edges(line),
            top: middleOf(line) - size / 2 + inset / 2,
            bottom: middleOf(line) + size / 2 - inset / 2,
          },
          visible,
        ),
      )
      .filter((box) => box.right - box.left > 1 && box.bottom - box.top > 1)
  }

  function overflows(text: Box, box: Box): boolean {
    return (
      text.left < box.left - 2 ||
      text.right > box.right + 2 ||
      text.top < box.top - 4 ||
      text.bottom > box.bottom + 4
    )
  }

  /** Returns the cap-height box of an SVG text, split into several boxes if the text is rotated. */
  function svgTextBoxes(element: Element): readonly Box[] {
    if (!(element instanceof SVGTextContentElement)) return []
    const own = element as unknown as SVGGraphicsElement
    const { x, y, width, height } = own.getBBox()
    const matrix = own.getScreenCTM()
    if (matrix === null || width === 0) return []
    const pieces = Math.abs(matrix.b) < 0.01 ? 1 : Math.max(1, Math.ceil(width / height))
    const boxes = Array.from({ length: pieces }, (_, i) => {
      const corners = [0, 1].flatMap((across) =>
        [0.24, 0.8].map((down) => ({ x: x + ((i + across) * width) / pieces, y: y + height * down })),
      )
      const on = corners.map((p) => ({
        x: matrix.a * p.x + matrix.c * p.y + matrix.e,
        y: matrix.b * p.x + matrix.d * p.y + matrix.f,
      }))
      return {
        left: Math.min(...on.map((p) => p.x)),
        right: Math.max(...on.map((p) => p.x)),
        top: Math.min(...on.map((p) => p.y)),
        bottom: Math.max(...on.map((p) => p.y)),
      }
    })
    const frames = clipBoxes(element)
    const gone = boxes.every((box) => frames.some((frame) => !overlaps(box, frame, 0)))
    if (gone) return []
    if (boxes.some((box) => frames.some((frame) => overflows(box, frame))))
      problems.add(`cut off: ${describeElement(element)}`)
    const visible = scrollContainerBoxes(element)
    return boxes
      .map((box) => visible.reduce(intersection, box))
      .filter((box) => box.right - box.left > 1 && box.bottom - box.top > 1)
  }

  /** Returns the boxes of the element's scrolling ancestors. */
  function scrollContainerBoxes(element: Element): readonly Box[] {
    const boxes: Box[] = []
    for (
      let ancestor: Element | null = element;
      ancestor !== null && ancestor !== document.body;
      ancestor = ancestor.parentElement
    ) {
      const { overflowX, overflowY, position } = getComputedStyle(ancestor)
      if (position === 'fixed') break
      if (/auto|scroll/.test(overflowX + overflowY)) boxes.push(ancestor.getBoundingClientRect())
    }
    return boxes
  }

  /** Returns the boxes that clip an SVG text: rectangular clip paths and the bounds of its `<svg>`. */
  function clipBoxes(element: Element): readonly Box[] {
    const frames: Box[] = []
    for (let ancestor: Element | null = element; ancestor !== null; ancestor = ancestor.parentElement) {
      const id = /url\("?#([^")]+)/.exec(getComputedStyle(ancestor).clipPath)?.[1]
      const rect = id === undefined ? null : document.querySelector(`#${CSS.escape(id)} rect`)
      if (rect instanceof SVGRectElement && ancestor instanceof SVGGraphicsElement) {
        const matrix = ancestor.getScreenCTM()
        const [x, y] = [rect.x.baseVal.value, rect.y.baseVal.value]
        const [width, height] = [rect.width.baseVal.value, rect.height.baseVal.value]
        if (matrix !== null)
          frames.push({
            left: matrix.e + x * matrix.a,
            right: matrix.e + (x + width) * matrix.a,
            top: matrix.f + y * matrix.d,
            bottom: matrix.f + (y + height) * matrix.d,
          })
      }
      if (ancestor instanceof SVGSVGElement) frames.push(ancestor.getBoundingClientRect())
    }
    return frames
  }

  /** Returns the opaque elements that float above the page, each with its visible box. */
  function findOverlays(): readonly Overlay[] {
    return [...document.body.querySelectorAll('*')].flatMap((element) => {
      const style = getComputedStyle(element)
      const isPopover = element.matches(':popover-open')
      const isRaised = isPopover || style.zIndex !== 'auto'
      const solid = style.backgroundColor !== 'rgba(0, 0, 0, 0)' && !style.backgroundColor.includes('/')
      if (!isRaised || !solid || isVisuallyHidden(element)) return []
      let box: Box = element.getBoundingClientRect()
      for (
        let ancestor = element.parentElement;
        ancestor !== null && style.position !== 'fixed';
        ancestor = ancestor.parentElement
      ) {
        const { overflowX, overflowY } = getComputedStyle(ancestor)
        if (overflowX !== 'visible' || overflowY !== 'visible')
          box = intersection(box, ancestor.getBoundingClientRect())
      }
      return [{ element, box, isTransient: isPopover || style.position === 'sticky' }]
    })
  }

  /**
   * Returns whether `float` is painted above `element`, which is true unless the element is inside another overlay with
   * at least the same z-index.
   */
  function isAbove(float: Element, element: Element): boolean {
    // An open popover is in the top layer.
    if (float.matches(':popover-open')) return true
    if (element.closest(':popover-open') !== null) return false
    const mine = overlays.find((one) => one.element !== float && one.element.contains(element))
    if (mine === undefined) return true
    return Number(getComputedStyle(float).zIndex) > Number(getComputedStyle(mine.element).zIndex)
  }

  function isVisuallyHidden(element: Element): boolean {
    if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return true
    for (let ancestor: Element | null = element; ancestor !== null; ancestor = ancestor.parentElement) {
      const style = getComputedStyle(ancestor)
      if (style.clipPath.startsWith('inset(50%') || style.opacity === '0') return true
      if (ancestor.clientWidth === 1 && ancestor.clientHeight === 1) return true
    }
    return false
  }

  function scaleOf(element: Element): number {
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null
    return matrix === null ? 1 : Math.hypot(matrix.a, matrix.b)
  }

  function edges({ left, right, top, bottom }: Box): Box {
    return { left, right, top, bottom }
  }

  function middleOf(box: Box): number {
    return (box.top + box.bottom) / 2
  }

  function intersection(a: Box, b: Box): Box {
    return {
      left: Math.max(a.left, b.left),
      right: Math.min(a.right, b.right),
      top: Math.max(a.top, b.top),
      bottom: Math.min(a.bottom, b.bottom),
    }
  }

  function overlaps(a: Box, b: Box, by: number): boolean {
    const shared = intersection(a, b)
    return shared.right - shared.left > by && shared.bottom - shared.top > by
  }

  function contains(outer: Box, inner: Box): boolean {
    return (
      outer.left <= inner.left + 1 &&
      outer.right >= inner.right - 1 &&
      outer.top <= inner.top + 1 &&
      outer.bottom >= inner.bottom - 1
    )
  }

  function describeElement(element: Element): string {
    const text = element.getAttribute('aria-label') ?? element.textContent ?? ''
    return `${element.tagName.toLowerCase()} "${text.trim().slice(0, 40)}"`
  }
}
