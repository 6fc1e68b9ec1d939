import { useState } from 'react'

import { posterPath } from '../../../embed/element/frame-address.ts'
import type { StillPicture } from '../../../embed/element/snippet.ts'
import { markTerms } from '../../i18n/mark-terms.ts'
import { plain } from '../../i18n/part.ts'
import { proseParts } from '../../i18n/prose-parts.ts'
import { useGlossary } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import { EVERYTHING } from '../../../model/protocol/view/signs.ts'
import { useApp, useSession, useStory } from '../../session/session-context.tsx'
import type { StoryState } from '../../session/machines/story-machine.ts'
import { stepOf } from '../../session/machines/story-state.ts'
import { expectedOf, ETCDSCOPE_VERSION } from '../../../model/recording/expected.ts'
import { START, type Pos } from '../../../model/position.ts'
import { entryKey } from '../../session/store/entry-texts.ts'
import { NOTHING_SHARED, storyHash, writeHash } from '../../session/store/share-state.ts'
import { lightOf } from '../kit/light-of.ts'
import { shownFor } from '../kit/shown-for.ts'
import { shownInRun } from '../kit/shown-in-run.ts'
import { pictureStem, plainColors } from '../stage/save-picture.ts'
import type { Embedded } from './embed-code.ts'
import { openingOf, partsOf, ratioOf, USUAL, type EmbedWishes, type Openings } from './embed-wishes.ts'
import { TEXTS } from './embedding-texts.ts'
import { POSTER, posterOf, type Palettes } from './poster.ts'

/** What is put into the page: the moment that is shown, and the scene or the lesson that it belongs to. */
export interface Subject extends Omit<Embedded, 'wishes' | 'attributes'> {
  readonly openings: Openings
  /** What the story's own place is called; null while there is none. */
  readonly place: string | null
  readonly selected: string | null
}

/** The subject now. Time waits while the dialog is open, but a story may still be on its way. */
export function useSubject(wishes: EmbedWishes): Subject {
  const t = useT(TEXTS)
  const { lang } = t
  const session = useSession()
  const moment = useApp((state) => state.moment)
  const selected = useApp(({ view: { selection } }) =>
    selection?.kind === 'member' ? selection.member : null,
  )
  const now = useStory((state) => state)
  const glossary = useGlossary(lang)
  const [palettes] = useState(pagePalettes)
  const { source, story, step } = now.context
  const stop = stepOf(now.context)
  const named = source !== null && stop !== null && isShown(now) ? source : null
  const recording = session.recording()
  const expect = moment === null ? null : expectedOf(moment.world)
  const hash = (at: Pos | null, more: object = {}): string =>
    writeHash({ ...NOTHING_SHARED, recording, at, ...more })
  const site = session.link().split('#', 1)[0] ?? ''
  const openings = {
    story: named === null ? null : storyHash(named, step),
    moment: hash(moment?.pos ?? null, { engine: ETCDSCOPE_VERSION, expect }),
    start: hash(START),
  }
  const opens = openingOf(wishes.opens, openings)
  const isWhole = wishes.controls === 'full' || partsOf({ ...wishes, narration: false }) !== 'stage'
  // The build has drawn this very picture.
  const isDrawn =
    opens === 'story' &&
    (named?.kind === 'scene' || named?.kind === 'lesson') &&
    story?.task == null &&
    wishes.ratio === USUAL.ratio &&
    selected === null
  const poster = isDrawn
    ? new URL(posterPath(lang, named.id, step + 1, isWhole ? 'all' : null), site).href
    : null

  function picture(): StillPicture {
    const { run } = session.store.getState()
    const seen = (opens === 'start' ? run.frames[0] : null) ?? moment
    if (seen === null) return { ...POSTER, src: '', alt: t('frame'), sentence: '' }
    const at = opens === 'start' ? seen.pos.at : session.playhead()
    const still = {
      world: seen.world,
      flights: [...run.flights.values()],
      entries: [],
      at,
      electionMs: recording.config.electionMs,
    }
    const told = opens === 'story' ? stop : null
    const said = told === null ? [] : proseParts(told.say, told.facts, story?.lang ?? lang)
    const few =
      told === null || glossary === null
        ? shownInRun(EVERYTHING, [], still)
        : shownFor(told.lit, markTerms(said, glossary.terms, lang), still)
    const drawn = posterOf(
      {
        still,
        entryAt: (index, term) => run.entries.get(entryKey(index, term)),
        light: told === null ? null : lightOf(told.lit, said),
        shown: isWhole ? EVERYTHING : few,
        sentence: told === null ? null : plain(said),
      },
      { lang, palettes, ratio: ratioOf(wishes), selected },
    )
    return { ...drawn, src: poster ?? drawn.src }
  }

  return {
    site,
    openings,
    selected,
    link: `${site}#${openings.story ?? openings.moment}`,
    place:
      named === null
        ? null
        : story?.task != null
          ? t('exercise')
          : t('step', { step: step + 1, steps: story?.stops.length ?? 1 }),
    title: named === null || story === null ? t('frame') : story.title,
    picture: picture(),
    file: poster ?? `${pictureStem(session.playhead())}.svg`,
  }
}

/** Not while the reader plays on alone, and not for a question that a lesson asks again, which has no address. */
function isShown(now: StoryState): boolean {
  return !now.matches('away') && now.context.drawn === null
}

/** The page is asked for each colour in both themes. It is back in its own before anything is painted. */
function pagePalettes(): Palettes {
  const root = document.documentElement
  const of = (theme: string): Palettes['paper'] => {
    const colours = plainColors(root)
    return (token) => {
      const own = root.dataset.theme ?? theme
      root.dataset.theme = theme
      const colour = colours(token)
      root.dataset.theme = own
      return colour
    }
  }
  return { paper: of('paper'), night: of('night') }
}
