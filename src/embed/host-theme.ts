/**
 * Returns whether the element is in a dark theme, judging by the brightness of its text color. This works however the
 * site implements theming.
 */
export function isInDarkTheme(element: Element): boolean {
  const canvas = document.createElement('canvas').getContext('2d')
  if (canvas === null) return false
  canvas.fillStyle = getComputedStyle(element).color
  canvas.fillRect(0, 0, 1, 1)
  const [red = 0, green = 0, blue = 0] = canvas.getImageData(0, 0, 1, 1).data
  return 0.299 * red + 0.587 * green + 0.114 * blue > 140
}
