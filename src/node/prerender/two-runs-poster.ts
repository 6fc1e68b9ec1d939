import { defined } from '../../base/assert.ts'
import type { Lang } from '../../base/lang.ts'
import { halfWords, type HalfWords } from '../../web/i18n/beside-words.ts'
import { texts } from '../../web/i18n/texts.ts'
import type { Still } from '../../model/protocol/view/guide.ts'
import { isWhole, type Shown } from '../../model/protocol/view/signs.ts'
import { OVER, placed, shape, text, type Mark } from '../../web/scene/mark.ts'
import { stillScene } from '../../web/scene/still-scene.ts'
import { textWidth } from '../../web/scene/text-width.ts'
import type { Both } from '../../model/story/beside.ts'
import type { PlayedStop, PlayedStory } from '../../model/story/story.ts'
import { inBothThemes, POSTER, type Palettes, type Posed } from '../../web/ui/embed-dialog/poster.ts'
import { sceneTexts } from '../../web/ui/stage/scene-words.ts'
import { stillsOf } from '../../worker/guide/stills.ts'

/** Heights in px: of the names over the pictures, and of what came of it under them. */
const [HEAD, FOOT] = [44, 66]
const PAD = 16
/** Half a picture has room for who holds what, and who leads. */
const LISTED: Shown = { signs: ['list', 'value', 'name', 'crown'], named: null }
/** Over whatever a picture has drawn beyond its own edge. */
const z = OVER * 2

/**
 * A stop with two runs as a file, as the page shows it; only the most telling difference has room. `posed`: of the story's own run.
 * null for a stop with one run.
 */
export function twoRunsPoster(
  { runs, lang }: PlayedStory,
  stop: PlayedStop,
  { still, shown, sentence }: Posed,
  palettes: Palettes,
): string | null {
  const { beside } = stop
  const own = runs[stop.run]?.recording.config
  if (beside === null || own === undefined) return null
  const [second] = stillsOf({
    runs: [{ recording: beside.recording }],
    stops: [{ ...stop, run: 0 }],
  })
  const words = halfWords(own, beside, lang)
  const marks = twoRunsMarks(
    [still, defined(second, 'a stop has a still')],
    words,
    isWhole(shown) ? shown : LISTED,
    lang,
  )
  const title = words.map(({ name, rows }) => [name, rows[0]?.about, rows[0]?.is].join(' ')).join(' | ')
  return inBothThemes(marks, POSTER, palettes, { title, desc: sentence ?? '' })
}

function twoRunsMarks(
  stills: Both<Still>,
  words: Both<HalfWords>,
  shown: Shown,
  lang: Lang,
): readonly Mark[] {
  const { width, height } = POSTER
  const half = { width: width / 2, height: height - HEAD - FOOT }
  const halves = ([0, 1] as const).flatMap((side) => {
    const { world } = stills[side]
    // What a client heard stands under the picture, in full.
    const still = isWhole(shown)
      ? stills[side]
      : { ...stills[side], world: { ...world, clients: [] }, flights: [] }
    const scene = stillScene(still, null, half, sceneTexts(texts(lang), [], shown), shown)
    return [
      ...placed(scene, side * half.width, HEAD, 1),
      ...placed(wordMarks(words[side], half.width, height), side * half.width, 0, 1),
    ]
  })
  return [
    shape('rules', `M0 ${HEAD}H${width}M0 ${height - FOOT}H${width}M${half.width} 0V${height}`, {
      stroke: 'l2',
      z,
    }),
    ...halves,
  ]
}

function wordMarks(
  { name, note, isBroken, rows: [row] }: HalfWords,
  width: number,
  height: number,
): readonly Mark[] {
  const start = { anchor: 'start', z } as const
  const noteAt = PAD + textWidth(name, 20, 660) + 10
  const marks: Mark[] = [text('name', name, { ...start, x: PAD, y: 29, size: 20, weight: 660 })]
  if (noteAt + textWidth(note, 17) < width - PAD)
    marks.push(text('note', note, { ...start, x: noteAt, y: 29, size: 17, fill: 'i2' }))
  const top = height - FOOT
  if (isBroken)
    marks.push(
      shape('broken', 'M0 0H22V22H0ZM6 6L16 16M16 6L6 16', {
        stroke: 'bad',
        width: 3,
        x: PAD,
        y: top + 22,
        z,
      }),
    )
  if (row === undefined) return marks
  const x = isBroken ? PAD + 36 : PAD
  const fitted = (words: string, size: number, weight: number, mono: boolean): number =>
    Math.min(size, (size * (width - x - PAD)) / textWidth(words, size, weight, mono))
  return [
    ...marks,
    text('about', row.about, {
      ...start,
      x,
      y: top + 26,
      size: fitted(row.about, 16, 420, true),
      mono: true,
      fill: 'i2',
    }),
    text('is', row.is, { ...start, x, y: top + 51, size: fitted(row.is, 20, 660, false), weight: 660 }),
  ]
}
