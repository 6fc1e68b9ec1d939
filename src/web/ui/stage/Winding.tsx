import { useEffect, useState, type CSSProperties } from 'react'

import { isWhole, type Sign } from '../../../model/protocol/view/signs.ts'
import type { MemberView, World } from '../../../model/protocol/view/world.ts'
import type { EntryAt } from '../../scene/entry-at.ts'
import { polar } from '../../scene/geometry.ts'
import type { TextMark } from '../../scene/mark.ts'
import { sheetMarks } from '../../scene/sheet.ts'
import type { StagePlan } from '../../scene/stage-scene.ts'
import { writeMiddle, writesOf } from '../../scene/writes.ts'
import styles from './Stage.module.css'

const WINDING_MS = 800
/** Radius of the ring that the list becomes, at k = 1. */
const RING = 48

/** The moment in which lists become logs: each word goes to the slot that it has from then on, one after the other. */
export function Winding({
  world,
  plan,
  entryAt,
}: {
  readonly world: World
  readonly plan: StagePlan
  readonly entryAt: EntryAt
}) {
  const { signs } = plan.shown
  const [seen, setSeen] = useState({ signs, winds: false })
  if (seen.signs !== signs) setSeen({ signs, winds: winds(seen.signs, signs) })
  const { winds: isWinding } = seen
  useEffect(() => {
    if (!isWinding) return
    const timer = setTimeout(() => setSeen((now) => ({ ...now, winds: false })), WINDING_MS)
    return () => clearTimeout(timer)
  }, [isWinding])
  if (!isWinding) return null
  const { spots, k } = plan.layout
  return world.members.map((member) => {
    const spot = spots.get(member.name)
    if (spot === undefined) return null
    return (
      <g key={member.name} transform={`translate(${spot.x} ${spot.y}) scale(${k})`}>
        <Words member={member} k={k} entryAt={entryAt} />
      </g>
    )
  })
}

function winds(before: readonly Sign[], now: readonly Sign[]): boolean {
  return now.includes('log') && !before.includes('log') && before.includes('list') && !isWhole({ signs: now })
}

function Words({
  member,
  k,
  entryAt,
}: {
  readonly member: MemberView
  readonly k: number
  readonly entryAt: EntryAt
}) {
  const writes = writesOf(member, entryAt)
  const words = sheetMarks({ member, k, signs: ['list', 'name'], own: [] }).filter(
    (mark): mark is TextMark => mark.kind === 'text' && mark.id.includes(':word:'),
  )
  return words.map(({ id, text, x, y, size }, i) => {
    const write = writes.findLast(({ key }) => id.endsWith(`:word:${key}`))
    if (write === undefined) return null
    const to = polar(RING, writeMiddle(write.place))
    const way = {
      '--from': `translate(${x}px, ${y}px)`,
      '--to': `translate(${to.x}px, ${to.y}px) scale(0.2)`,
      animationDelay: `${i * 90}ms`,
    } as CSSProperties
    return (
      <text key={id} className={styles.winds} style={way} fontSize={size}>
        {text}
      </text>
    )
  })
}
