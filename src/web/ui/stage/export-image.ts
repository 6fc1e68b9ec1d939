import type { ColorToken } from '../../scene/mark.ts'
import { marksToSvg } from '../../scene/to-svg-string.ts'
import { paintCanvas, readCanvasPalette } from './paint-canvas.ts'
import { captureStageScene, type CapturedScene } from './scene-capture.ts'

/** Export at twice the CSS pixel size, so that the image is sharp in print and on a projector. */
const PNG_RATIO = 2

export type ImageFormat = 'svg' | 'png'

/** Returns the file name, without extension, for an image of the stage at a simulated time. */
export function imageFileStem(micros: number): string {
  return `etcdscope-${(micros / 1_000_000).toFixed(3)}s`
}

/** Downloads the stage as an SVG or PNG file. `stem` is the file name without its extension. */
export async function downloadStageImage(
  scene: CapturedScene,
  kind: ImageFormat,
  stem: string,
): Promise<void> {
  const blob = kind === 'svg' ? renderSvg(scene) : await renderPng(scene)
  const url = URL.createObjectURL(blob)
  const link = document.createElement('a')
  link.href = url
  link.download = `${stem}.${kind}`
  link.click()
  setTimeout(() => URL.revokeObjectURL(url), 10_000)
}

function renderSvg({ marks, size, element }: CapturedScene): Blob {
  return new Blob([marksToSvg(marks, size, createHexColorResolver(element))], { type: 'image/svg+xml' })
}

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

/** Thrown when the stage cannot be exported as a PNG. */
export class ImageExportError extends Error {
  constructor(readonly why: 'no-canvas' | 'too-large') {
    super(why)
  }
}

async function renderPng({ marks, size, element }: CapturedScene): Promise<Blob> {
  const palette = readCanvasPalette(element)
  const canvas = document.createElement('canvas')
  canvas.width = size.width * PNG_RATIO
  canvas.height = size.height * PNG_RATIO
  const ctx = canvas.getContext('2d')
  if (ctx === null) throw new ImageExportError('no-canvas')
  paintCanvas(ctx, marks, size, PNG_RATIO, palette)
  ctx.resetTransform()
  ctx.globalCompositeOperation = 'destination-over'
  ctx.fillStyle = palette.color('bg0')
  ctx.fillRect(0, 0, canvas.width, canvas.height)
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new ImageExportError('too-large')) : resolve(blob)))
  })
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
    const scene = captureStageScene()
    if (scene === null) return
    theme = root.dataset.theme
    root.dataset.theme = 'light'
    scene.element.append(sheet)
    sheet.innerHTML = marksToSvg(scene.marks, scene.size, createHexColorResolver(sheet), { minify: true })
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
