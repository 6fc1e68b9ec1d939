import { getLoadingTexts } from './loading-notice.ts'
import { TOUR_DETAIL_LEVEL, hasLayer } from '../../model/frames/layers.ts'
import { measureDisc, slotBox } from '../../renderer/layout/disc.ts'
import { boxPath, circlePath } from '../../renderer/graphics/geometry.ts'
import { layoutStage } from '../../renderer/layout/layout.ts'
import {
  shapeMark,
  termFillColor,
  termLineColor,
  textMark,
  transformMarks,
} from '../../renderer/graphics/mark.ts'
import { marksToSvg } from '../../renderer/to-svg-string.ts'
import { RADIUS, STROKE, WEIGHT } from '../../renderer/graphics/measures.ts'

/**
 * The members, last writes and leader of `TOUR_RECORDING` at `TOUR_START_POS`. A browser test compares the poster with the running
 * cluster.
 */
const MEMBERS = ['n1', 'n2', 'n3', 'n4', 'n5']
const KEYS = ['tea', 'milk', 'eggs']
const [LEADER, TERM] = ['n3', 2]

/**
 * Covers the page with a static image of the cluster that a first visit starts with, until `removeLoadingPoster` is called.
 */
export function showFirstVisitPoster(): void {
  const poster = Object.assign(document.createElement('div'), { id: 'poster' })
  const stage = Object.assign(document.createElement('div'), { ariaHidden: 'true' })
  poster.toggleAttribute('data-first-visit')
  poster.innerHTML = `<b>etcdscope</b><p>${getLoadingTexts().starting}</p>`
  poster.firstChild?.after(stage)
  document.body.prepend(poster)
  stage.innerHTML = drawMembers(stage.getBoundingClientRect())
}

/** Returns SVG with each member where a stage of this size places it. The boot script is too small for the renderer. */
function drawMembers({ width, height }: DOMRect): string {
  const size = { width: Math.floor(width), height: Math.floor(height) }
  const layout = layoutStage({ members: MEMBERS, groups: null, size, reserved: [] })
  const disc = measureDisc(layout, (layer) => hasLayer(TOUR_DETAIL_LEVEL, layer), 1)
  const drawMember = (name: string) => [
    shapeMark('', circlePath(disc.radius), {
      fill: 'bg1',
      ...(name === LEADER ? { stroke: termLineColor(TERM), width: STROKE.heavy } : { stroke: 'l3' }),
    }),
    textMark('', name, { ...disc.name, weight: WEIGHT.bold }),
    ...KEYS.slice(-disc.slots).flatMap((key, i) => {
      const box = slotBox(disc, i)
      const y = box.y + box.height / 2 + 0.35 * disc.fontSize
      return [
        shapeMark('', boxPath(box, RADIUS.small), { fill: termFillColor(TERM) }),
        textMark('', key, { y, size: disc.fontSize, weight: WEIGHT.bold, mono: true, fill: 'on-fill' }),
      ]
    }),
  ]
  const marks = [...layout.positions].flatMap(([name, center]) => transformMarks(drawMember(name), center))
  return marksToSvg(marks, size, (token) => `var(--${token})`)
}
