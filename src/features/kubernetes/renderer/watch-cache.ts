/** The API server's watch cache. It is not part of the simulation, so its state is read from a story's recorded commands. */
import type { RecordedCommand } from '../../../story/recorded-session.ts'
import type { DrawContext } from '../../../renderer/shared/draw-context.ts'
import type { RevisionsPicture } from '../../../renderer/close-up/revisions/picture.ts'
import { boxCenter, boxPath, type Box } from '../../../renderer/graphics/geometry.ts'
import { shapeMark, termLineColor, transformMarks, type Mark } from '../../../renderer/graphics/mark.ts'
import { RADIUS, WEIGHT } from '../../../renderer/graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth } from '../../../renderer/graphics/text-width.ts'
import { factLabel, tokenMarks } from '../../../renderer/storage/piece-marks.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { findCommand, isApiServerRestart } from './terminal.ts'

/** The distance in pixels between two revisions in the cache, and between its contents and its edge. */
const [REVISION_PITCH, PADDING] = [44, 12]

function isWatch({ text }: RecordedCommand): boolean {
  return text.startsWith('watch-from')
}

/** Returns whether the API server answers a command from its cache, without asking etcd. */
function readsCache(command: RecordedCommand): boolean {
  return isWatch(command) || command.text.startsWith('list-cached')
}

/** Returns whether any command of the session reads the cache. The layout then keeps room for it. */
export function hasCacheReads({ inside }: DrawContext): boolean {
  return inside?.commands?.some(readsCache) === true
}

/** Returns the command that reads the cache at the playhead, or null. */
export function findCacheRead(context: DrawContext): RecordedCommand | null {
  const command = findCommand(context)
  return command !== null && readsCache(command) && context.at <= command.to ? command : null
}

/** Returns the label of the arrow that carries the cache's response to a command. */
export function formatCacheResponse(command: RecordedCommand): string {
  const status = /^(?:ERROR|HTTP) (\d+)/.exec(command.output)?.[1]
  const revisions = Array.from(command.output.matchAll(/^MODIFIED \S+ (\d+)$/gm), ([, revision]) => revision)
  return `${isWatch(command) ? 'watch' : 'list'}: ${status ?? revisions.join(', ')}`
}

/** Draws the cache with the revisions that it holds, in a session with watches or while a command reads it. */
export function cacheMarks(box: Box, { context, regions, all }: RevisionsPicture): readonly Mark[] {
  const commands = context.inside?.commands ?? []
  const read = findCacheRead(context)
  if (read === null && !commands.some(isWatch)) return []
  const restart = commands.findLast((one) => isApiServerRestart(one) && one.from <= context.at)
  // A new cache starts at the store's current revision, which the API server reports when it refuses a watch.
  const refusal = commands.find(
    ({ from, output }) => from > (restart?.from ?? Infinity) && /\(\d+\)/.test(output),
  )
  const start = Number(/\((\d+)\)/.exec(refusal?.output ?? '')?.[1] ?? 0)
  const isLoading = context.at < (restart?.to ?? 0) || read?.output.startsWith('HTTP 429') === true
  const held = all('bar').filter(
    ({ row, enter }) => !isLoading && row.main > start && (enter?.progress ?? 1) > 0,
  )
  const texts = getLanguagePack(context.t.lang).kubernetes
  const size = regions.font.small + 1
  const { y } = boxCenter(box)
  const line = { y: y + BASELINE_EMS * size, size }
  const left = box.x + 2 * PADDING + estimateTextWidth(texts.watchCache, size, WEIGHT.bold)
  const note = isLoading ? [texts.cacheLoading] : start > 0 ? [texts.cacheStart({ revision: start })] : []
  const first = left + (note[0] === undefined ? 0 : estimateTextWidth(note[0], size) + PADDING)
  return [
    shapeMark('cache', boxPath(box, RADIUS.card), {
      fill: 'bg2',
      stroke: read === null ? 'l3' : 'i1',
      width: read === null ? 1 : 2,
    }),
    ...factLabel('cache:name', [texts.watchCache], box.width, {
      ...line,
      x: box.x + PADDING,
      weight: WEIGHT.bold,
      fill: 'i1',
    }),
    ...factLabel('cache:note', note, box.width, { ...line, x: left, fill: 'i2' }),
    ...held.flatMap(({ row, hue }, i) =>
      transformMarks(tokenMarks(`cache:${row.main}`, String(row.main), termLineColor(hue)), {
        x: first + (i + 0.4) * REVISION_PITCH,
        y,
      }),
    ),
  ]
}
