/** Imitates the ways in which browsers translate a page. The translation is upper case. */

export const TRANSLATORS = ['Chrome', 'Firefox', 'reordering'] as const

/** Runs in the page. Translates all its text, now and whenever it changes. */
export function startTranslator(kind: (typeof TRANSLATORS)[number]): void {
  const translateElement = (element: Element): void => {
    const texts = [...element.childNodes].filter((node) => node instanceof Text)
    if (!texts.some(({ data }) => /[a-z]{2}/.test(data))) return
    if (kind === 'Firefox') {
      element.normalize()
      for (const text of texts) if (text.isConnected) text.data = text.data.toUpperCase()
      return
    }
    for (const text of texts) {
      const font = document.createElement('font' as string)
      font.textContent = text.data.toUpperCase()
      element.insertBefore(font, text)
      element.removeChild(text)
    }
    // Many languages have another word order.
    if (kind === 'reordering') element.append(...[...element.childNodes].reverse())
  }
  const translate = (): void => {
    for (const element of document.body.querySelectorAll('*'))
      if (!element.closest('script, style, noscript, svg, textarea, [translate=no]'))
        translateElement(element)
  }
  document.documentElement.lang = 'ja'
  translate()
  let isScheduled = false
  new MutationObserver(() => {
    if (isScheduled) return
    isScheduled = true
    setTimeout(() => {
      isScheduled = false
      translate()
    }, 50)
  }).observe(document.body, { subtree: true, childList: true, characterData: true })
}
