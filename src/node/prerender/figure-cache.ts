/** Keeps played stories and drawn stills on disk, so that a build renders only the figures that have changed. */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { deserialize, serialize } from 'node:v8'

import { writeWholeFile } from '../checkout-cache.mjs'
import { readColorTokens, readSessionFiles } from '../data-files.ts'
import type { Still, StoryFigure } from './figures.ts'

/** Returns the stored result for a key, or computes and stores it. The key lists every argument of the computation. */
export type FigureCache = <T>(key: readonly unknown[], compute: () => T) => T

export const NO_CACHE: FigureCache = (_key, compute) => compute()

/**
 * Opens a cache. The data files that figures read and the version of Node are part of every key.
 * @param folder Must be another one whenever the code has changed.
 */
export function openFigureCache(folder: string): FigureCache {
  const shared = hash([process.version, readSessionFiles(), readColorTokens()])
  return <T>(key: readonly unknown[], compute: () => T): T => {
    const file = join(folder, hash([shared, key]))
    if (existsSync(file)) return deserialize(readFileSync(file)) as T
    const value = compute()
    mkdirSync(folder, { recursive: true })
    writeWholeFile(file, serialize(value))
    return value
  }
}

/** Returns a figure that plays its story only for what the cache lacks. `text` is the story's Markdown. */
export function cacheStoryFigure(figure: StoryFigure, text: string, cache: FigureCache): StoryFigure {
  return {
    ...figure,
    still: cacheStill(figure.still, [text], cache),
    prebuild: () => cache(['prebuild', figure.still.path, text], figure.prebuild),
    fitStill: (...size) => cacheStill(figure.fitStill(...size), [text, size], cache),
  }
}

/** @param inputs All that the still is drawn from, besides the name and the language in its path. */
export function cacheStill(
  { path, draw, drawPreview }: Still,
  inputs: readonly unknown[],
  cache: FigureCache,
): Still {
  return {
    path,
    draw: () => cache(['draw', path, inputs], draw),
    drawPreview: () => cache(['preview', path, inputs], drawPreview),
  }
}

function hash(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex')
}
