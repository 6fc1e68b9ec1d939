import { Eye, Link2, Plug, TriangleAlert, Users, Vote, Wrench } from 'lucide-react'
import type { ReactNode } from 'react'

import { CROSS, CROWN, HEART, STAR } from '../../../renderer/shared/glyphs.ts'

const RED_STROKE = { fill: 'none', stroke: 'var(--bad)', strokeWidth: 1.8, strokeLinecap: 'round' } as const

const ICON = { x: -10, y: -10, size: 20, strokeWidth: 2.4 } as const

/** The stage's symbols, each about 20 units wide and centered on the origin. Those of a failure are red. */
export const PICTOGRAMS = {
  heart: <path d={HEART} transform="translate(0 -1)" />,
  crown: <path d={CROWN} transform="translate(0 6.5) scale(0.92)" />,
  star: <path d={STAR} transform="translate(0 0.8) scale(9.5)" />,
  cross: <path d={CROSS} transform="scale(1.5)" {...RED_STROKE} />,
  cut: <path d="M5-9L-5 9" {...RED_STROKE} strokeWidth="3" strokeDasharray="3.5 5" />,
  rejection: (
    <g {...RED_STROKE}>
      <rect x="-8" y="-9" width="16" height="18" rx="3" strokeWidth="1.5" />
      <path d={CROSS} transform="scale(0.85)" />
    </g>
  ),
  entries: <path d="M-6-7H6M-6 0H6M-6 7H6" stroke="currentColor" strokeWidth="5" strokeLinecap="round" />,
  revisions: <path d="M-8 0h0M0 0h0M8 0h0" stroke="currentColor" strokeWidth="6.5" strokeLinecap="round" />,
  ballot: <Vote {...ICON} />,
  eye: <Eye {...ICON} />,
  link: <Link2 {...ICON} />,
  members: <Users {...ICON} />,
  plug: <Plug {...ICON} />,
  tool: <Wrench {...ICON} />,
  warning: <TriangleAlert {...ICON} color="var(--bad)" />,
  file: <rect x="-9" y="-6" width="18" height="12" rx="3" fill="var(--l3)" />,
  rotation: (
    <>
      <rect x="-9" y="-9" width="18" height="8" rx="2" fill="var(--l2)" />
      <rect x="-8.5" y="1.5" width="17" height="7" rx="2" fill="none" stroke="currentColor" />
      <rect x="-8.5" y="1.5" width="7" height="7" rx="2" />
    </>
  ),
} as const satisfies Readonly<Record<string, ReactNode>>

export type PictogramName = keyof typeof PICTOGRAMS

export function isPictogramName(name: string | null): name is PictogramName {
  return name !== null && Object.hasOwn(PICTOGRAMS, name)
}

/** Draws one of the stage's symbols as an icon. */
export function Pictogram({ name, color }: { readonly name: PictogramName; readonly color: string }) {
  return (
    <svg width="24" height="24" viewBox="-12 -12 24 24" fill="currentColor" style={{ color }} aria-hidden>
      {PICTOGRAMS[name]}
    </svg>
  )
}
