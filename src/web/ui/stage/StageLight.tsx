import { useEffect, useState } from 'react'
import { createPortal } from 'react-dom'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'

import { findLitMarks, silhouetteMark, type Light } from '../../../renderer/light.ts'
import { useSession } from '../../session/session-context.tsx'
import { subscribeToAnimationFrame } from '../shared/frame-loop.ts'
import { SvgMarks } from '../shared/SvgMarks.tsx'
import { captureStageDrawing, type CapturedDrawing } from './drawing-capture.ts'
import { currentStageMoment } from './stage-moment.ts'
import styles from './StageLight.module.css'

/** How far, in stage pixels, the hole in the veil and the glow around it reach beyond a lit thing. */
const MARGIN = { hole: 4, glow: 7 }

/** The light that the host page has asked for, or null. */
export const stageLight = createStore<Light | null>(() => null)

/** Veils the stage except for what `stageLight` matches. It does no work while that is null. */
export function StageLight() {
  const light = useStore(stageLight)
  return light === null ? null : <Veil light={light} />
}

function Veil({ light }: { readonly light: Light }) {
  const session = useSession()
  const [drawing, setDrawing] = useState<CapturedDrawing | null>(null)
  useEffect(
    () =>
      subscribeToAnimationFrame(() => {
        const now = captureStageDrawing()
        setDrawing((before) => (before?.marks === now?.marks ? before : now))
      }),
    [],
  )
  const moment = currentStageMoment(session)
  if (drawing === null || moment === null) return null
  const lit = findLitMarks(light, drawing.marks, moment)
  return createPortal(
    <svg className={styles.veil} data-lit={lit.length > 0 || undefined} aria-hidden="true">
      <mask id="stage-light" className={styles.mask}>
        <rect width="100%" height="100%" fill="white" />
        <SvgMarks isIcon marks={lit.map((mark) => silhouetteMark(mark, MARGIN.hole, 'i1'))} />
      </mask>
      <g mask="url(#stage-light)">
        <rect className={styles.cloth} width="100%" height="100%" />
        <g className={styles.glow} data-color={light.color}>
          <SvgMarks isIcon marks={lit.map((mark) => silhouetteMark(mark, MARGIN.glow, light.color))} />
        </g>
      </g>
    </svg>,
    drawing.element,
  )
}
