import { memo, useEffect, useMemo, type ReactNode } from 'react'

import { isWhole } from '../../../model/protocol/view/signs.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import type { SceneTexts } from '../../scene/scene-texts.ts'
import { highestIndex, memberMarks, type MemberDial } from '../../scene/member-dial.ts'
import { badgeOf } from '../../scene/release-badge.ts'
import { NO_ENTRIES, type EntryAt } from '../../scene/entry-at.ts'
import { groundScene, overScene, ownWords, type StagePlan, type StillInput } from '../../scene/stage-scene.ts'
import { meetSign } from '../kit/met-signs.ts'
import { Marks } from './Marks.tsx'
import styles from './Stage.module.css'
import { Winding } from './Winding.tsx'

/** Two SVG layers with the canvas between them: what changes with an event, never with the playhead. */
export function StillLayers({
  input,
  plan,
  children,
}: {
  readonly input: StillInput
  readonly plan: StagePlan
  /** The canvas. */
  readonly children: ReactNode
}) {
  const ground = useMemo(() => groundScene(input, plan), [input, plan])
  const over = useMemo(() => overScene(input, plan), [input, plan])
  const explained = over.some(({ id }) => id === 'meaning:word') ? plan.shown.explains : undefined
  const inHall = input.size.hall === true
  useEffect(() => {
    if (explained !== undefined) meetSign(explained, inHall)
  }, [explained, inHall])
  return (
    <>
      <svg className={styles.layer} aria-hidden="true" focusable="false">
        <Marks marks={ground} />
        <Dials
          world={input.world}
          plan={plan}
          texts={input.texts}
          rush={input.rush}
          entryAt={input.entryAt}
        />
      </svg>
      {children}
      <svg className={styles.layer} aria-hidden="true" focusable="false">
        <Marks marks={over} />
        <Winding world={input.world} plan={plan} entryAt={input.entryAt} />
      </svg>
    </>
  )
}

function Dials({
  world,
  plan,
  texts,
  rush,
  entryAt,
}: {
  readonly world: World
  readonly plan: StagePlan
  readonly texts: SceneTexts
  readonly rush: boolean
  readonly entryAt: EntryAt
}) {
  const whole = isWhole(plan.shown)
  const own = useMemo(() => (whole ? [] : ownWords(world)), [whole, world])
  const hi = highestIndex(world)
  const { k, detail, letters, spots } = plan.layout
  return world.members.map((member) => {
    const spot = spots.get(member.name)
    if (spot === undefined) return null
    const badge = badgeOf(world, member.name)
    return (
      <g key={member.name} transform={`translate(${spot.x} ${spot.y}) scale(${k})`}>
        <Dial
          member={member}
          hi={hi}
          k={k}
          detail={detail}
          letters={letters}
          texts={texts}
          rush={rush}
          release={badge?.release ?? null}
          isNewest={badge?.newest === true}
          signs={plan.shown.signs}
          own={own}
          // The whole dial does without what an entry says, and is not drawn anew for it.
          entryAt={whole ? NO_ENTRIES : entryAt}
        />
      </g>
    )
  })
}

/** Flat, so that a dial is drawn again only when something of it has changed. */
type DialProps = Omit<MemberDial, 'layout' | 'badge'> &
  MemberDial['layout'] & { readonly release: string | null; readonly isNewest: boolean }

const Dial = memo(function Dial({ k, detail, letters, release, isNewest, ...dial }: DialProps) {
  const badge = release === null ? null : { release, newest: isNewest }
  return <Marks marks={memberMarks({ ...dial, badge, layout: { k, detail, letters } })} />
})
