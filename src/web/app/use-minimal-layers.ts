import { useEffectEvent, useLayoutEffect } from 'react'

import { markGlossaryTerms } from '../i18n/mark-glossary-terms.ts'
import { useGlossary } from '../i18n/story-texts.ts'
import { useT } from '../i18n/use-t.ts'
import type { StageDetailLevel } from '../../model/protocol/view/layers.ts'
import { useApp, useSession, useStorySelector } from '../session/session-context.tsx'
import type { EmbedSettings } from '../session/store/app-state.ts'
import { getCurrentStoryCaption } from '../ui/kit/current-caption.ts'
import { stageLayersForCaption, type CaptionMoment } from '../ui/kit/layers-for-caption.ts'
import { stageLayersForEmbeddedRun } from '../ui/kit/layers-for-run.ts'
import { selectStoryContextIfAtStep } from '../ui/kit/use-highlights.ts'
import { useCaption } from '../ui/captions/use-caption.ts'

/** Limits a small embed's stage to the layers that its caption refers to, unless the author asked for all of them. */
export function useMinimalEmbedLayers({ parts, controls, layers }: EmbedSettings): void {
  const { lang } = useT()
  const session = useSession()
  const isInside = useApp(({ view }) => view.inside !== null)
  const isMinimal =
    !isInside && layers !== 'all' && controls !== 'full' && parts.every((part) => part === 'narration')
  const context = useStorySelector(selectStoryContextIfAtStep)
  const texts = useGlossary(isMinimal && context !== null ? lang : null)
  const hasNoStory = useStorySelector(({ context: { source } }) => source === null)
  const narration = useCaption(lang)

  const show = useEffectEvent((needed: (now: CaptionMoment) => StageDetailLevel): void => {
    const { moment, run, view } = session.store.getState()
    const detail = moment === null ? null : needed({ world: moment.world, flights: run.flights.values() })
    if (detail !== null && detail.layers.join() !== view.detail.layers.join()) session.setView({ detail })
  })
  useLayoutEffect(() => {
    if (!isMinimal || context === null || texts === null) return
    const caption = getCurrentStoryCaption(context)
    if (caption === null) return
    show((now) =>
      stageLayersForCaption(caption.source, markGlossaryTerms(caption.text, texts.terms, texts.lang), now),
    )
  }, [isMinimal, context, texts])
  useLayoutEffect(() => {
    if (!isMinimal || !hasNoStory) return
    const { detail } = session.store.getState().view
    show((now) => stageLayersForEmbeddedRun(detail, narration?.parts ?? [], now))
  }, [isMinimal, hasNoStory, narration])
}
