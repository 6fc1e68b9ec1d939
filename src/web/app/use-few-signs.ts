import { useEffectEvent, useLayoutEffect } from 'react'

import { markTerms } from '../i18n/mark-terms.ts'
import { useGlossary } from '../i18n/story-texts.ts'
import { useT } from '../i18n/use-t.ts'
import type { Shown } from '../../model/protocol/view/signs.ts'
import { useSession, useStory } from '../session/session-context.tsx'
import type { EmbedSettings } from '../session/store/app-state.ts'
import { saidNow } from '../ui/kit/said-now.ts'
import { shownFor, type SpokenOf } from '../ui/kit/shown-for.ts'
import { shownInRun } from '../ui/kit/shown-in-run.ts'
import { toldContext } from '../ui/kit/use-light.ts'
import { useSentence } from '../ui/captions/use-sentence.ts'

/**
 * A picture in a paragraph has the signs that its sentence needs, and no more, unless its author asks for all.
 */
export function useFewSigns({ parts, controls, signs }: EmbedSettings): void {
  const { lang } = useT()
  const session = useSession()
  const few = signs !== 'all' && controls !== 'full' && parts.every((part) => part === 'narration')
  const context = useStory(toldContext)
  const texts = useGlossary(few && context !== null ? lang : null)
  const isFree = useStory(({ context: { source } }) => source === null)
  const told = useSentence(lang, false)

  const show = useEffectEvent((needed: (now: SpokenOf) => Shown): void => {
    const { moment, run, view } = session.store.getState()
    const shown = moment === null ? null : needed({ world: moment.world, flights: run.flights.values() })
    if (shown !== null && shown.signs.join() !== view.shown.signs.join()) session.show({ shown })
  })
  useLayoutEffect(() => {
    if (!few || context === null || texts === null) return
    const said = saidNow(context)
    if (said === null) return
    show((now) => shownFor(said.said.lit, markTerms(said.say, texts.terms, texts.lang), now))
  }, [few, context, texts])
  useLayoutEffect(() => {
    if (!few || !isFree) return
    const { shown } = session.store.getState().view
    show((now) => shownInRun(shown, told?.parts ?? [], now))
  }, [few, isFree, told])
}
