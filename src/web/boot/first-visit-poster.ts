import type { Lang } from '../../base/lang.ts'
import { getLoadingTexts } from './loading-texts.ts'
import { BEGINNER_DETAIL_LEVEL } from '../../model/protocol/view/layers.ts'
import { memberDiscMark } from '../scene/member-glyph.ts'
import { layoutStage } from '../scene/layout.ts'
import { transformMarks } from '../scene/mark.ts'
import { keyListMarks } from '../scene/key-list.ts'
import { marksToSvg } from '../scene/to-svg-string.ts'

/**
 * The members and keys of `TOUR_RECORDING` at `TOUR_START_POS`. A browser test compares the poster with the running
 * cluster.
 */
const MEMBERS = ['n1', 'n2', 'n3', 'n4', 'n5']
const KEY_LIST = { items: ['milk', 'eggs'].map((key) => ({ key, value: '1', unconfirmed: false })), more: 0 }

/**
 * Covers the page with a static image of the cluster that a first visit starts with, until `removeLoadingPoster` is called.
 */
export function showFirstVisitPoster(lang: Lang): void {
  const poster = Object.assign(document.createElement('div'), { id: 'poster' })
  const stage = Object.assign(document.createElement('div'), { ariaHidden: 'true' })
  poster.toggleAttribute('data-first-visit')
  poster.innerHTML = `<b>etcdscope</b><p>${getLoadingTexts(lang).starting}</p>`
  poster.firstChild?.after(stage)
  document.body.prepend(poster)
  stage.innerHTML = drawMembers(stage.getBoundingClientRect())
}

/** Returns SVG with each member where a stage of this size places it. */
function drawMembers({ width, height }: DOMRect): string {
  const size = { width: Math.floor(width), height: Math.floor(height), isSimplified: true }
  const { positions, k } = layoutStage({ members: MEMBERS, groups: null, size, reserved: [] })
  const { layers } = BEGINNER_DETAIL_LEVEL
  const marks = MEMBERS.flatMap((name) => {
    const member = { name, status: 'running', list: KEY_LIST } as const
    const { x, y } = positions.get(name) ?? { x: 0, y: 0 }
    return transformMarks(
      [memberDiscMark({ member, layers }, name), ...keyListMarks({ member, k, layers, userKeys: [] })],
      x,
      y,
      k,
    )
  })
  return marksToSvg(marks, size, (token) => `var(--${token})`, { minify: true })
}
