import { useEffect, useState, type CSSProperties } from 'react'

import { isFullDetail, type StageLayer } from '../../../model/protocol/view/layers.ts'
import type { MemberView, World } from '../../../model/protocol/view/world.ts'
import type { EntryLookup } from '../../scene/entry-lookup.ts'
import { polarToPoint } from '../../scene/geometry.ts'
import type { TextMark } from '../../scene/mark.ts'
import { keyListMarks } from '../../scene/key-list.ts'
import type { StageLayoutPlan } from '../../scene/stage-scene.ts'
import { simpleRingSlotMidAngle, findWritesInLog } from '../../scene/write-ring.ts'
import styles from './Stage.module.css'

const TRANSITION_MS = 800
/** Radius of the log ring that the key list turns into, in pixels at scale 1. */
const RING_RADIUS = 48

/**
 * Animates the tour step in which key lists become logs: each value flies to its slot in the log ring, one after
 * another.
 */
export function KeyListToLogAnimation({
  world,
  plan,
  entryAt,
}: {
  readonly world: World
  readonly plan: StageLayoutPlan
  readonly entryAt: EntryLookup
}) {
  const { layers } = plan.detail
  const [seen, setSeen] = useState({ signs: layers, startsTransition: false })
  if (seen.signs !== layers)
    setSeen({ signs: layers, startsTransition: startsTransition(seen.signs, layers) })
  const { startsTransition: isAnimating } = seen
  useEffect(() => {
    if (!isAnimating) return
    const timer = setTimeout(() => setSeen((now) => ({ ...now, startsTransition: false })), TRANSITION_MS)
    return () => clearTimeout(timer)
  }, [isAnimating])
  if (!isAnimating) return null
  const { positions, k } = plan.layout
  return world.members.map((member) => {
    const spot = positions.get(member.name)
    if (spot === undefined) return null
    return (
      <g key={member.name} transform={`translate(${spot.x} ${spot.y}) scale(${k})`}>
        <FlyingValues member={member} k={k} entryAt={entryAt} />
      </g>
    )
  })
}

function startsTransition(before: readonly StageLayer[], now: readonly StageLayer[]): boolean {
  return (
    now.includes('log') &&
    !before.includes('log') &&
    before.includes('list') &&
    !isFullDetail({ layers: now })
  )
}

function FlyingValues({
  member,
  k,
  entryAt,
}: {
  readonly member: MemberView
  readonly k: number
  readonly entryAt: EntryLookup
}) {
  const writes = findWritesInLog(member, entryAt)
  const valueMarks = keyListMarks({ member, k, layers: ['list', 'name'], userKeys: [] }).filter(
    (mark): mark is TextMark => mark.kind === 'text' && mark.id.includes(':word:'),
  )
  return valueMarks.map(({ id, text, x, y, size }, i) => {
    const write = writes.findLast(({ key }) => id.endsWith(`:word:${key}`))
    if (write === undefined) return null
    const to = polarToPoint(RING_RADIUS, simpleRingSlotMidAngle(write.ordinal))
    const style = {
      '--from': `translate(${x}px, ${y}px)`,
      '--to': `translate(${to.x}px, ${to.y}px) scale(0.2)`,
      animationDelay: `${i * 90}ms`,
    } as CSSProperties
    return (
      <text key={id} className={styles.winds} style={style} fontSize={size}>
        {text}
      </text>
    )
  })
}
