/** Maximum scroll height in pixels. Browsers lose precision on taller elements. */
const MAX_SCROLL_HEIGHT = 8_000_000

export interface VirtualListMetrics {
  readonly total: number
  /** Number of rows that fit in the viewport. */
  readonly visibleRows: number
  readonly rowHeight: number
}

/** Returns the scroll height of a virtual list in pixels. A very long list is capped, and scrolls proportionally. */
export function virtualScrollHeight({ total, rowHeight }: VirtualListMetrics): number {
  return Math.min(MAX_SCROLL_HEIGHT, total * rowHeight)
}

/** Returns the index of the first visible row at a scroll position. */
export function scrollTopToRow(top: number, metrics: VirtualListMetrics): number {
  const { total, visibleRows, rowHeight } = metrics
  if (total * rowHeight <= MAX_SCROLL_HEIGHT) return Math.floor(top / rowHeight)
  const maxScrollTop = Math.max(1, MAX_SCROLL_HEIGHT - visibleRows * rowHeight)
  return Math.round((Math.min(top, maxScrollTop) / maxScrollTop) * Math.max(0, total - visibleRows))
}

/** Returns the scroll position at which `row` is the first visible row. */
export function rowToScrollTop(row: number, metrics: VirtualListMetrics): number {
  const { total, visibleRows, rowHeight } = metrics
  if (total * rowHeight <= MAX_SCROLL_HEIGHT) return row * rowHeight
  const maxScrollTop = Math.max(1, MAX_SCROLL_HEIGHT - visibleRows * rowHeight)
  return (row / Math.max(1, total - visibleRows)) * maxScrollTop
}
