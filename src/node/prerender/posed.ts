import { markTerms } from '../../web/i18n/mark-terms.ts'
import { plain } from '../../web/i18n/part.ts'
import { proseParts } from '../../web/i18n/prose-parts.ts'
import type { Glossary } from '../../web/i18n/story-texts.ts'
import type { Still } from '../../model/protocol/view/guide.ts'
import { EVERYTHING } from '../../model/protocol/view/signs.ts'
import type { PlayedStop } from '../../model/story/story.ts'
import type { Posed } from '../../web/ui/embed-dialog/poster.ts'
import { lightOf } from '../../web/ui/kit/light-of.ts'
import { shownFor } from '../../web/ui/kit/shown-for.ts'
import { shownInRun } from '../../web/ui/kit/shown-in-run.ts'

/** A stop of a story, lit by what its sentence speaks of: with the signs that it needs, or the `whole` dial. */
export function posedStop(
  { say, facts, lit }: PlayedStop,
  still: Still,
  whole: boolean,
  { terms, lang }: Glossary,
): Posed {
  const said = proseParts(say, facts, lang)
  const shown = whole ? EVERYTHING : shownFor(lit, markTerms(said, terms, lang), still)
  return { still, light: lightOf(lit, said), shown, sentence: plain(said) }
}

/** A moment of a run that no story tells. */
export function posedMoment(still: Still, whole: boolean): Posed {
  return { still, light: null, shown: whole ? EVERYTHING : shownInRun(EVERYTHING, [], still), sentence: null }
}
