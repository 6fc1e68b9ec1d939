import type { StoryPoster } from '../../web/boot/story-poster.ts'
import { plain } from '../../web/i18n/part.ts'
import { proseParts } from '../../web/i18n/prose-parts.ts'
import { texts } from '../../web/i18n/texts.ts'
import type { Still } from '../../model/protocol/view/guide.ts'
import { EVERYTHING } from '../../model/protocol/view/signs.ts'
import { missingRules } from '../../model/recording/missing-rules.ts'
import type { StageSize } from '../../web/scene/free-space.ts'
import { stillScene } from '../../web/scene/still-scene.ts'
import { escaped, toSvgString } from '../../web/scene/to-svg-string.ts'
import type { PlayedStory } from '../../model/story/story.ts'
import { lightOf } from '../../web/ui/kit/light-of.ts'
import { calmAt } from '../../web/ui/kit/sign-table.ts'
import { sceneTexts } from '../../web/ui/stage/scene-words.ts'

/** The stage on a usual screen; on any other the poster is scaled. */
const STAGES = {
  alone: { width: 1440, height: 620 },
  desk: { width: 820, height: 600 },
  phone: { width: 390, height: 400 },
}

/** The script that `first/story-poster.ts` asks for: title, picture and sentence of a stop, counted from 0. `still`: that stop's moment. */
export function posterScriptOf(name: string, story: PlayedStory, step: number, still: Still): string {
  const { title, lang, stops, runs } = story
  const stop = stops[step]
  const config = runs[stop?.run ?? 0]?.recording.config
  if (stop === undefined || config === undefined) throw new Error(`${name} has no stop ${step + 1}`)
  const calm = calmAt(name, step)
  const shown = calm ?? EVERYTHING
  const say = proseParts(stop.say, stop.facts, lang)
  const words = sceneTexts(texts(lang), missingRules(config), shown)
  const drawn = (size: StageSize): string => {
    // A question may keep its picture to itself, and two runs are two pictures.
    if (stop.shown.what === 'only clients' || stop.beside !== null) return ''
    const marks = stillScene(still, lightOf(stop.lit, say), size, words, shown)
    // A strict policy refuses styles that stand in the text.
    return toSvgString(marks, size, (token) => `var(--${token})`, { bare: true }).replaceAll(
      / style="[^"]*"/g,
      '',
    )
  }
  const hasFigure = stop.shown.unasked !== true && stop.shown.what !== 'nothing'
  const isAlone = !hasFigure && (calm !== null || stop.shown.what === 'nothing')
  const poster: StoryPoster = {
    title: escaped(title),
    sentence: escaped(plain(say)),
    isAlone,
    desk: drawn(isAlone ? STAGES.alone : STAGES.desk),
    // There the figure takes the place of the picture.
    phone: hasFigure ? '' : drawn(STAGES.phone),
  }
  return `self.etcdscopePoster=${JSON.stringify(poster)}\n`
}
