import { useState } from 'react'

import type { EmbedPoster } from '../../../embed/element/snippet.ts'
import { partsToPlainText } from '../../i18n/text-part.ts'
import { proseToTextParts } from '../../i18n/prose-parts.ts'
import { useT } from '../../i18n/use-t.ts'
import { FULL_DETAIL_LEVEL } from '../../../model/protocol/view/layers.ts'
import { getStoryInsideView, getStoryLogsView } from '../../../model/story/side-view.ts'
import { getCaptionDetailLevel } from '../../../model/story/story-layers.ts'
import { selectStorage } from '../../session/inside-member.ts'
import { useApp, useSession, useStorySelector } from '../../session/session-context.tsx'
import { isStoryRecorded, type StoryMachineState } from '../../session/machines/story-machine.ts'
import { getCurrentStoryStep } from '../../session/machines/story-state.ts'
import { computeLinkFingerprint, ETCDSCOPE_VERSION } from '../../../model/recording/link-fingerprint.ts'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'
import { EMPTY_URL_HASH_PARAMS, formatStoryUrlHash, formatUrlHash } from '../../session/store/share-state.ts'
import { buildHighlights } from '../kit/build-highlights.ts'
import { useInsideOptions } from '../stage/inside-selection.ts'
import { createHexColorResolver } from '../stage/print-stage.ts'
import { useLogsOptions } from '../stage/use-logs-options.ts'
import { resolveEmbedSubject, type EmbedOptions, type EmbedStartUrlHashes } from './embed-options.ts'
import { POSTER_SIZE, renderPoster, type ThemePalettes } from './poster.ts'
import { embedDialogTexts } from '../../i18n/embed-dialog-texts.ts'
import { formatRecordingNote } from '../../i18n/recording-note.ts'

/** The content to embed: the displayed moment and the scene or lesson it belongs to. */
export interface EmbedContent {
  /** URL of this page without its hash. */
  readonly site: string
  /** The poster of the story step or the moment. */
  readonly picture: EmbedPoster
  /** Whether the site has the embed's poster, so that the snippet needs none. */
  readonly isPrebuilt: boolean
  /** The 1-based steps at which a clip from the current step can end. */
  readonly laterSteps: readonly number[]
  readonly startHashes: EmbedStartUrlHashes
  /** Label for the story's current position, such as "Step 2 of 5", or null if no story is open. */
  readonly storyLabel: string | null
  /** Whether the moment can be embedded without its story. That of a recorded story cannot. */
  readonly hasMoment: boolean
  readonly selected: string | null
}

/**
 * Returns the current content to embed. Playback is held while the dialog is open, but a story may still be advancing.
 */
export function useEmbedDialogSpec(options: EmbedOptions): EmbedContent {
  const t = useT(embedDialogTexts)
  const { lang } = t
  const session = useSession()
  const moment = useApp((state) => state.moment)
  const inside = useInsideOptions()
  const storage = useApp(selectStorage)
  // Inside, `select` names the opened member, so the moment's URL has it.
  const selected = useApp(({ view: { selection } }) =>
    selection?.kind === 'member' && inside === undefined ? selection.member : null,
  )
  const logs = useLogsOptions()
  const now = useStorySelector((state) => state)
  const [palettes] = useState(pagePalettes)
  const { source, story, step } = now.context
  const currentStep = getCurrentStoryStep(now.context)
  const named = source !== null && currentStep !== null && hasStoryUrl(now) ? source : null
  const recording = session.recording()
  const expect = moment === null ? null : computeLinkFingerprint(moment.world)
  const site = session.link().split('#', 1)[0] ?? ''
  const startHashes = {
    story: named === null ? null : formatStoryUrlHash(named, step),
    moment: formatUrlHash({
      ...EMPTY_URL_HASH_PARAMS,
      recording,
      at: moment?.pos ?? null,
      view: logs === undefined ? null : 'logs',
      notation: logs?.notation ?? false,
      ...(inside && {
        view: 'inside',
        focus: inside.focus,
        selection: { kind: 'member', member: inside.member },
      }),
      engine: ETCDSCOPE_VERSION,
      expect,
    }),
  }
  const opens = resolveEmbedSubject(options, startHashes)
  const isBuiltIn = (named?.kind === 'scene' || named?.kind === 'lesson') && story?.task == null
  const isPrebuilt = opens === 'playground' || (opens === 'story' && isBuiltIn && selected === null)

  function picture(): EmbedPoster {
    const { run } = session.store.getState()
    if (moment === null) return { ...POSTER_SIZE, src: '', alt: t('frame'), caption: '' }
    const at = session.playhead()
    const storyStep = opens === 'story' ? currentStep : null
    const shownLogs = storyStep === null ? logs : getStoryLogsView(storyStep.sideView)
    const opened = storyStep === null ? inside : getStoryInsideView(storyStep.sideView)
    const still = {
      world: moment.world,
      flights: [...run.flights.values()],
      entries: [],
      at,
      electionMs: recording.config.electionMs,
      ...(shownLogs && { logs: shownLogs }),
      ...(opened &&
        storage && {
          inside: {
            focus: opened.focus,
            key: opened.key,
            storage,
            commands: inside?.commands,
            excerpt: inside?.excerpt,
          },
        }),
    }
    const caption =
      storyStep === null ? [] : proseToTextParts(storyStep.headline, storyStep.values, story?.lang ?? lang)
    return renderPoster(
      {
        still,
        entryAt: (index, term, member) => run.entries.get(entryIndexTermKey(index, term), member),
        highlights: storyStep === null ? null : buildHighlights(storyStep.highlights, caption),
        detail: storyStep === null ? FULL_DETAIL_LEVEL : getCaptionDetailLevel(storyStep),
        caption: storyStep === null ? null : partsToPlainText(caption),
        note: formatRecordingNote(story, lang),
      },
      { lang, palettes, selected },
    )
  }

  return {
    site,
    startHashes,
    selected,
    hasMoment: !isStoryRecorded(now),
    storyLabel:
      named === null
        ? null
        : story?.task != null
          ? t('exercise')
          : t('step', { step: step + 1, steps: story?.steps.length ?? 1 }),
    picture: picture(),
    isPrebuilt,
    laterSteps: story?.steps.map((_, i) => i + 1).slice(step + 1) ?? [],
  }
}

/**
 * Returns whether the displayed moment has a story URL. False while the user explores freely and for random quiz
 * questions. A recorded story has no other URL.
 */
function hasStoryUrl(now: StoryMachineState): boolean {
  return !now.matches('diverged') || isStoryRecorded(now)
}

/** Reads color tokens for both themes by briefly switching the document's theme, which is restored before any paint. */
function pagePalettes(): ThemePalettes {
  const root = document.documentElement
  const of = (theme: string): ThemePalettes['light'] => {
    const colors = createHexColorResolver(root)
    return (token) => {
      const original = root.dataset.theme ?? theme
      root.dataset.theme = theme
      const color = colors(token)
      root.dataset.theme = original
      return color
    }
  }
  return { light: of('light'), dark: of('dark') }
}
