/** The frame's side of the private calls of `<etcd-scope>`. See `src/embed/protocol.ts`. */
import * as v from 'valibot'

import { isPagingKey, type ElementCalls, type PageStyle } from '../../embed/protocol.ts'
import { resolveLoadedLang } from '../../i18n/translator.ts'
import { getLight } from '../../renderer/light.ts'
import { setHiddenByHost } from '../session/presence.ts'
import type { Session } from '../session/session.ts'
import { showLineFailure } from '../ui/shared/line-failure.ts'
import { stageLight } from '../ui/stage/StageLight.tsx'
import { formatPlaygroundTitle } from './playground-title.ts'
import { replayGesture } from './replay-gesture.ts'
import { readCapabilities } from '../session/capabilities.ts'

const FORCED_COLORS = '(forced-colors: active)'

const POINT = v.object({ x: v.number(), y: v.number() })
const GESTURE = v.object({ from: POINT, to: v.nullable(POINT) })
const COLOR = v.nullable(v.string())
const PAGE_STYLE = v.object({
  theme: v.picklist(['light', 'dark']),
  background: COLOR,
  text: COLOR,
  accent: COLOR,
  font: v.string(),
  fontFaces: v.array(
    v.object({ family: v.string(), source: v.string(), descriptors: v.record(v.string(), v.string()) }),
  ),
})

/** The neutral tokens, each as the percentage of the text color in the background that it has in `tokens.css`. */
const NEUTRAL_TOKENS = {
  light: { bg1: 3, bg2: 0, bg3: 8, l1: 12, l2: 24, l3: 44, i2: 80, i3: 66, i4: 42 },
  dark: { bg1: 4, bg2: 9, bg3: 15, l1: 14, l2: 26, l3: 42, i2: 83, i3: 66, i4: 42 },
}

export function createElementCalls(session: Session): ElementCalls {
  let pageStyle: PageStyle | null = null
  let lastGesture = Promise.resolve(false)
  const applyStyle = (): void => {
    if (pageStyle !== null) applyColorsAndFont(pageStyle)
  }
  new MutationObserver(applyStyle).observe(document.documentElement, { attributeFilter: ['data-theme'] })
  matchMedia(FORCED_COLORS).addEventListener('change', applyStyle)
  return {
    setHidden: (isHidden) => setHiddenByHost(v.parse(v.boolean(), isHidden)),
    // Two gestures would mix their events.
    replayGesture: (gesture) => {
      const parsed = v.parse(GESTURE, gesture)
      const replayed = lastGesture.then(() => replayGesture(parsed))
      lastGesture = replayed.catch(() => false)
      return replayed
    },
    frameTitle() {
      const { lang } = session.store.getState().view
      return (
        session.story.getSnapshot().context.story?.title ??
        formatPlaygroundTitle(readCapabilities(session).figurePlayground, resolveLoadedLang(lang))
      )
    },
    adopt(style) {
      if (pageStyle === null) forwardPagingKeys()
      const hasSameFont = style.font === pageStyle?.font
      pageStyle = v.parse(PAGE_STYLE, style)
      applyStyle()
      if (!hasSameFont) addFontFaces(pageStyle)
    },
    light(name) {
      // An unknown name turns the light off too.
      stageLight.setState(null, true)
      const members = session.store.getState().moment?.world.members.map((member) => member.name)
      if (name !== null) stageLight.setState(getLight(v.parse(v.string(), name), members), true)
    },
    showFailure: (line, stderr) =>
      showLineFailure(session, v.parse(v.string(), line), v.parse(v.string(), stderr)),
  }
}

/** Passes a presentation remote's keys on to the host page. A control keeps them only for a reader who uses the keyboard. */
function forwardPagingKeys(): void {
  let usesPointer = false
  const isPaging = ({ key, shiftKey, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean =>
    isPagingKey(key) && !(shiftKey || ctrlKey || altKey || metaKey)
  const forward = ({ key }: KeyboardEvent): void => parent.postMessage({ etcdscope: 1, key }, '*')
  const intercept = (event: KeyboardEvent): void => {
    usesPointer &&= isPaging(event)
    if (!usesPointer) return
    event.stopPropagation()
    // A slider would use the key itself. Once it has lost the focus, the next press scrolls the page.
    if (event.target instanceof HTMLInputElement) {
      event.preventDefault()
      event.target.blur()
    }
    forward(event)
  }
  addEventListener('pointerdown', () => (usesPointer = true), { capture: true })
  addEventListener('keydown', intercept, { capture: true })
  addEventListener('keydown', (event) => {
    const isUsed = event.defaultPrevented || event.target instanceof HTMLInputElement
    if (isPaging(event) && !isUsed) forward(event)
  })
}

/** Overrides the design tokens through the CSSOM, which a strict CSP allows. */
function applyColorsAndFont({ theme, background, text, accent, font }: PageStyle): void {
  const root = document.documentElement
  root.style.cssText = ''
  root.style.setProperty('--caption-font', `${font}, var(--ui)`)
  // The page's colors suit only its own theme, which a script can override. Forced colors would all compute to one.
  if (root.dataset.theme !== theme || matchMedia(FORCED_COLORS).matches) return
  // A change to the root would recompute the style of the whole frame, once for each color.
  const probe = document.head.appendChild(document.createElement('span'))
  const colors = new Map<string, string>()
  /** Stores the computed color, because a canvas cannot resolve `var()`, nor `color-mix()` in every browser. */
  const setColor = (token: string, color: string | null): void => {
    if (color === null) return
    probe.style.color = color
    const computed = getComputedStyle(probe).color
    probe.style.setProperty(`--${token}`, computed)
    colors.set(token, computed)
  }
  setColor('bg0', background)
  setColor('i1', text)
  setColor('accent', accent)
  if (background !== null || text !== null)
    for (const [token, percent] of Object.entries(NEUTRAL_TOKENS[theme]))
      setColor(token, `color-mix(in oklab, var(--i1) ${percent}%, var(--bg0))`)
  probe.remove()
  for (const [token, color] of colors) root.style.setProperty(`--${token}`, color)
}

/** Adds the fonts that come from this origin, since an embed makes no third-party requests. Each loads on first use. */
function addFontFaces({ fontFaces }: PageStyle): void {
  for (const { family, source, descriptors } of fontFaces)
    if (source.split(/url/i).every((part, i) => i === 0 || part.startsWith(`("${location.origin}/`)))
      document.fonts.add(new FontFace(family, source, { ...descriptors, display: 'swap' }))
}
