import type { Lang } from '../../base/lang.ts'
import { LOADING_TEXTS } from '../i18n/loading-texts.ts'
import { LISTS } from '../../model/protocol/view/signs.ts'
import { faceMark } from '../scene/dial.ts'
import { layoutStage } from '../scene/layout.ts'
import { placed } from '../scene/mark.ts'
import { sheetMarks } from '../scene/sheet.ts'
import { toSvgString } from '../scene/to-svg-string.ts'

/** The members and keys of `GREETING` at `GREETED_AT`. A browser test compares the poster with the running cluster. */
const MEMBERS = ['n1', 'n2', 'n3', 'n4', 'n5']
const LIST = { words: ['milk', 'eggs'].map((key) => ({ key, value: '1', pale: false })), more: 0 }

/** Covers the page with a static picture of the cluster that a first visit starts with, until `dropPoster`. It has no controls. */
export function showFirstVisitPoster(lang: Lang): void {
  const poster = Object.assign(document.createElement('div'), { id: 'poster' })
  const stage = Object.assign(document.createElement('div'), { ariaHidden: 'true' })
  poster.toggleAttribute('data-first-visit')
  poster.innerHTML = `<b>etcdscope</b><p>${LOADING_TEXTS[lang].starting}</p>`
  poster.firstChild?.after(stage)
  document.body.prepend(poster)
  stage.innerHTML = drawMembers(stage.getBoundingClientRect())
}

/** Returns SVG with each member where a stage of this size places it. */
function drawMembers({ width, height }: DOMRect): string {
  const size = { width: Math.floor(width), height: Math.floor(height), bare: true }
  const { spots, k } = layoutStage({ members: MEMBERS, groups: null, size, reserved: [] })
  const { signs } = LISTS
  const marks = MEMBERS.flatMap((name) => {
    const member = { name, status: 'running', list: LIST } as const
    const { x, y } = spots.get(name) ?? { x: 0, y: 0 }
    return placed([faceMark({ member, signs }, name), ...sheetMarks({ member, k, signs, own: [] })], x, y, k)
  })
  return toSvgString(marks, size, (token) => `var(--${token})`, { bare: true })
}
