import { memo, useEffect, useMemo, type ReactNode } from 'react'

import { isFullDetail } from '../../../model/protocol/view/layers.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import type { StageTexts } from '../../scene/scene-texts.ts'
import { highestLogIndex, memberGlyphMarks, type MemberGlyphDrawParams } from '../../scene/member-marks.ts'
import { getReleaseBadge } from '../../scene/release-badge.ts'
import { EMPTY_ENTRY_LOOKUP, type EntryLookup } from '../../scene/entry-lookup.ts'
import {
  buildBackgroundMarks,
  buildOverlayMarks,
  keysWrittenByUser,
  type StageLayoutPlan,
  type StaticSceneParams,
} from '../../scene/stage-scene.ts'
import { markCalloutSeen } from '../kit/seen-callouts.ts'
import { SvgMarks } from './SvgMarks.tsx'
import styles from './Stage.module.css'
import { KeyListToLogAnimation } from './ListToLogTransition.tsx'

/**
 * The two SVG layers below and above the animation canvas. They change with events, but never with the playhead alone.
 */
export function StaticStageLayers({
  input,
  plan,
  children,
}: {
  readonly input: StaticSceneParams
  readonly plan: StageLayoutPlan
  /** The animation canvas, rendered between the two layers. */
  readonly children: ReactNode
}) {
  const ground = useMemo(() => buildBackgroundMarks(input, plan), [input, plan])
  const over = useMemo(() => buildOverlayMarks(input, plan), [input, plan])
  const explained = over.some(({ id }) => id === 'meaning:word') ? plan.detail.explains : undefined
  const isPresenting = input.size.isPresenting === true
  useEffect(() => {
    if (explained !== undefined) markCalloutSeen(explained, isPresenting)
  }, [explained, isPresenting])
  return (
    <>
      <svg className={styles.layer} aria-hidden="true" focusable="false">
        <SvgMarks marks={ground} />
        <MemberGlyphs
          world={input.world}
          plan={plan}
          texts={input.texts}
          rush={input.isHighRate}
          entryAt={input.entryAt}
        />
      </svg>
      {children}
      <svg className={styles.layer} aria-hidden="true" focusable="false">
        <SvgMarks marks={over} />
        <KeyListToLogAnimation world={input.world} plan={plan} entryAt={input.entryAt} />
      </svg>
    </>
  )
}

function MemberGlyphs({
  world,
  plan,
  texts,
  rush,
  entryAt,
}: {
  readonly world: World
  readonly plan: StageLayoutPlan
  readonly texts: StageTexts
  readonly rush: boolean
  readonly entryAt: EntryLookup
}) {
  const hasFullDetail = isFullDetail(plan.detail)
  const own = useMemo(() => (hasFullDetail ? [] : keysWrittenByUser(world)), [hasFullDetail, world])
  const hi = highestLogIndex(world)
  const { k, sizeClass, minFontSize, positions } = plan.layout
  return world.members.map((member) => {
    const spot = positions.get(member.name)
    if (spot === undefined) return null
    const badge = getReleaseBadge(world, member.name)
    return (
      <g key={member.name} transform={`translate(${spot.x} ${spot.y}) scale(${k})`}>
        <MemoizedGlyph
          member={member}
          hi={hi}
          k={k}
          sizeClass={sizeClass}
          minFontSize={minFontSize}
          texts={texts}
          isHighRate={rush}
          release={badge?.release ?? null}
          isNewest={badge?.newest === true}
          layers={plan.detail.layers}
          userKeys={own}
          // The full-detail glyph does not show entry contents, so avoid re-rendering it when they change.
          entryAt={hasFullDetail ? EMPTY_ENTRY_LOOKUP : entryAt}
        />
      </g>
    )
  })
}

/** Props are flattened so that `memo` re-renders a member glyph only when one of its values changes. */
type GlyphProps = Omit<MemberGlyphDrawParams, 'layout' | 'badge'> &
  MemberGlyphDrawParams['layout'] & { readonly release: string | null; readonly isNewest: boolean }

const MemoizedGlyph = memo(function MemoizedGlyph({
  k,
  sizeClass,
  minFontSize,
  release,
  isNewest,
  ...glyph
}: GlyphProps) {
  const badge = release === null ? null : { release, newest: isNewest }
  return <SvgMarks marks={memberGlyphMarks({ ...glyph, badge, layout: { k, sizeClass, minFontSize } })} />
})
