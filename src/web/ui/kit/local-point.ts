/** Returns a pointer's position in an element's own pixels, undoing the CSS zoom of presentation mode. */
export function toLocalPoint(
  event: { readonly clientX: number; readonly clientY: number },
  element: Element,
): { readonly x: number; readonly y: number } {
  const box = element.getBoundingClientRect()
  const zoom = getCssZoom(element)
  return { x: (event.clientX - box.left) / zoom, y: (event.clientY - box.top) / zoom }
}

/** Returns an element's effective CSS zoom, or 1 if the browser does not report it. */
export function getCssZoom(element: Element): number {
  return (element as { readonly currentCSSZoom?: number }).currentCSSZoom ?? 1
}
