import type { ColorToken } from '../../../renderer/shared/mark.ts'
import { marksToSvg } from '../../../renderer/to-svg-string.ts'
import { readCanvasPalette } from './canvas-painter.ts'
import { captureStageDrawing } from './drawing-capture.ts'

/** Returns a function that resolves color tokens to `#rrggbb`, because not all SVG viewers support oklch. */
export function createHexColorResolver(element: Element): (token: ColorToken) => string {
  const palette = readCanvasPalette(element)
  const canvas = new OffscreenCanvas(1, 1)
  const ctx = canvas.getContext('2d', { willReadFrequently: true })
  const known = new Map<ColorToken, string>()
  return (token) => {
    const color = known.get(token)
    if (color !== undefined || ctx === null) return color ?? palette.color(token)
    ctx.fillStyle = palette.color(token)
    ctx.fillRect(0, 0, 1, 1)
    const [r = 0, g = 0, b = 0] = ctx.getImageData(0, 0, 1, 1).data
    const hex = `#${[r, g, b].map((part) => part.toString(16).padStart(2, '0')).join('')}`
    known.set(token, hex)
    return hex
  }
}

/**
 * Replaces the stage with an SVG in the light theme while the page is printed, because the canvas has the screen's size
 * and not the paper's. Returns a function that removes the listeners.
 */
export function installPrintRenderer(): () => void {
  const root = document.documentElement
  const sheet = document.createElement('div')
  sheet.dataset.paper = ''
  sheet.style.cssText = 'position:absolute;inset:0;z-index:9'
  let { theme } = root.dataset
  const draw = (): void => {
    const drawing = captureStageDrawing()
    if (drawing === null) return
    theme = root.dataset.theme
    root.dataset.theme = 'light'
    drawing.element.append(sheet)
    sheet.innerHTML = marksToSvg(drawing.marks, drawing.size, createHexColorResolver(sheet), { minify: true })
    for (const side of ['width', 'height']) sheet.firstElementChild?.setAttribute(side, '100%')
  }
  const clear = (): void => {
    if (!sheet.isConnected) return
    sheet.remove()
    if (theme !== undefined) root.dataset.theme = theme
  }
  addEventListener('beforeprint', draw)
  addEventListener('afterprint', clear)
  return () => {
    removeEventListener('beforeprint', draw)
    removeEventListener('afterprint', clear)
    clear()
  }
}
