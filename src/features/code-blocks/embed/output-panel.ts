import type { CommandOutput, CodeBlockAction, CodeBlockResult } from '../model/doc-blocks.ts'
import { createStyleSheet } from './runnable-page.ts'
import type { CodeBlockMessages } from './messages.ts'

/**
 * Styles of the output panel, which inherits the host page's fonts and colors. The Run button stays at the top right.
 */
const STYLE = createStyleSheet(`
:host{display:flow-root}
[hidden]{display:none!important}
section{--line:color-mix(in srgb,currentColor 16%,transparent);overflow:hidden;margin:calc(24px - var(--gap)) 0 max(16px,var(--gap));border:1px solid var(--line);border-radius:6px;font-size:13px;line-height:20px;text-align:left}
[role=log]{max-height:26em;padding:10px 14px;overflow:auto;outline-offset:-2px;font:14px/21px var(--mono,monospace);white-space:pre;tab-size:8}
[role=log]:empty::after,.open [role=log]::after{content:"";display:block;width:8px;height:17px;margin:2px 0;background:currentColor;opacity:.6}
.command{margin-top:8px;opacity:.72;white-space:pre-wrap;overflow-wrap:anywhere}
[role=log]>:first-child>.command{margin-top:0}
.in{font-weight:600}
.err,.wrap{white-space:pre-wrap;overflow-wrap:anywhere}
.note{display:block;margin:2px 0;font:italic 13px/20px var(--text);white-space:normal;opacity:.78}
form,.skipped,details{padding:0 6px 8px 14px}
footer{justify-content:end;padding:2px 6px 2px 14px;border-top:1px solid var(--line)}
form,footer,.skipped{display:flex;flex-wrap:wrap;align-items:center}
footer span{flex:1 1 20em;opacity:.78}
button{min-height:26px}
.skipped button{opacity:1;text-decoration:underline}
input{flex:1;min-width:0;min-height:30px;padding:0 8px;border:1px solid var(--line);border-radius:4px;background:none;color:inherit;font:14px var(--mono,monospace)}
summary{opacity:.78;cursor:pointer}
details div{max-height:12em;overflow:auto;font:12px/18px var(--mono,monospace)}
etcd-scope{max-width:min(100%,max(480px,150vh - 150px));scroll-margin:80px 0 16px;margin:0 auto;border:0;border-top:1px solid var(--line);border-radius:0}
@media(max-width:520px){footer span{flex-basis:100%}}
@media(pointer:coarse){button,input{min-height:44px}input{font-size:16px}summary{padding:8px 0}}
@media print{[role=log]{max-height:none;white-space:pre-wrap}form,.skipped,etcd-scope{display:none}}`)

const KEEP_IN_VIEW_MS = 1500

export interface CodeBlockOutputCallbacks {
  readonly act: (act: CodeBlockAction) => void
  readonly startOver: () => void
  readonly toggleEmbed: () => void
}

/** The output panel below a code block. Output is only ever appended, so a screen reader announces each line once. */
export class CodeBlockOutputPanel {
  private readonly section = createElement('section')
  private readonly log = createElement('div')
  private readonly logLines = createElement('div', 'wrap')
  private readonly logDetails = createElement('details')
  private readonly summary = createElement('summary')
  private readonly form = createElement('form')
  private readonly field = createElement('input')
  private readonly skipped = createElement('div', 'skipped')
  private readonly status = createElement('span')
  private readonly footer = createElement('footer')
  private readonly buttons: Readonly<Record<'stop' | 'see' | 'end', HTMLButtonElement>>
  private renderedLines: { readonly element: HTMLElement; pieces: number }[] = []
  private run = 0
  private hasEmptyNote = false
  private embed: HTMLElement | null = null

  /** `pre` is the code block, whose font the output uses. */
  constructor(
    private readonly host: HTMLElement,
    pre: Element,
    private readonly block: number,
    private readonly messages: CodeBlockMessages,
    private readonly callbacks: CodeBlockOutputCallbacks,
  ) {
    const { section, log, form, field } = this
    this.buttons = {
      stop: button(messages.stop, () => callbacks.act({ action: 'stop', block })),
      see: button(messages.seeHow, callbacks.toggleEmbed),
      end: button(messages.endInput, () => callbacks.act({ action: 'type', block, text: null })),
    }
    section.style.setProperty(
      '--mono',
      getComputedStyle(pre.querySelector('code') ?? pre).fontFamily || 'monospace',
    )
    section.style.setProperty('--text', getComputedStyle(host).fontFamily)
    Object.assign(log, { role: 'log', tabIndex: 0, ariaLabel: messages.answer, translate: false })
    Object.assign(field, {
      autocomplete: 'off',
      autocapitalize: 'off',
      spellcheck: false,
      enterKeyHint: 'send',
    })
    // Keep the site's keyboard shortcuts from firing, since it cannot tell that the target in the shadow DOM is an
    // input.
    field.onkeydown = (event) => event.stopPropagation()
    form.onsubmit = (event) => {
      event.preventDefault()
      callbacks.act({ action: 'type', block, text: field.value })
      field.value = ''
    }
    form.append(field, this.buttons.end)
    this.logLines.tabIndex = 0
    this.logDetails.append(this.summary, this.logLines)
    this.footer.append(
      this.status,
      this.buttons.stop,
      this.buttons.see,
      button(messages.startOver, callbacks.startOver),
    )
    for (const one of [this.logDetails, form, this.skipped, this.footer]) one.hidden = true
    section.append(log, form, this.logDetails, this.skipped, this.footer)
    if (!this.root.adoptedStyleSheets.includes(STYLE))
      this.root.adoptedStyleSheets = [...this.root.adoptedStyleSheets, STYLE]
    this.root.append(section)
  }

  private get root(): ShadowRoot {
    return this.host.shadowRoot as ShadowRoot
  }

  /**
   * Renders a block's result. `isTarget` is true if the user's last action was on this block, which affects whether the
   * input takes focus.
   */
  show(
    { run, lines, state, skipped, contactedMember }: CodeBlockResult,
    release: string,
    isTarget: boolean,
  ): void {
    const { messages, log, field, form } = this
    const focused = this.root.activeElement
    if (run !== this.run) this.clear()
    this.run = run
    const withCommands = lines.filter(({ command }) => command !== '').length > 1
    const wasAtEnd = log.scrollTop > 0 && log.scrollTop + log.clientHeight >= log.scrollHeight - 2
    for (const [i, line] of lines.entries()) this.showLine(line, i, withCommands)
    const isSilent =
      state === 'ended' &&
      lines.every(({ pieces }) => pieces.every(({ to }) => to === 'log' || to === 'note'))
    if (isSilent && !this.hasEmptyNote) log.append(createElement('span', 'note', messages.nothing))
    this.hasEmptyNote = isSilent
    this.logDetails.hidden = this.logLines.childElementCount === 0
    this.summary.textContent = messages.logs(this.logLines.childElementCount)
    const reads = state === 'reads' || state === 'secret'
    if (reads || wasAtEnd) log.scrollTop = log.scrollHeight
    const startsReadingInput = reads && form.hidden
    form.hidden = !reads
    field.type = state === 'secret' ? 'password' : 'text'
    field.placeholder = field.ariaLabel = state === 'secret' ? messages.password : messages.input
    this.buttons.end.hidden = state === 'secret'
    this.buttons.stop.hidden = state === 'ended'
    this.buttons.see.hidden = !contactedMember
    this.section.className = state === 'open' ? 'open' : ''
    this.status.textContent = state === 'open' ? messages.waiting : messages.simulated(release)
    this.footer.hidden = false
    this.showSkipped(skipped)
    if (startsReadingInput && (state === 'secret' || !contactedMember || !isTarget)) field.focus()
    else if (focused !== null && (!focused.isConnected || focused.closest('[hidden]') !== null))
      this.focusRun()
  }

  fail(): void {
    this.clear()
    this.log.append(createElement('span', 'note', this.messages.failed))
  }

  /** Shows an embedded cluster below the output, or removes it if `embed` is null. */
  showEmbed(embed: HTMLElement | null): void {
    this.embed?.remove()
    this.embed = embed
    if (embed !== null) {
      this.footer.after(embed)
      // The embed has no height until its cover is rendered, so keep it in view while it grows.
      const resizeObserver = new ResizeObserver(() => embed.scrollIntoView({ block: 'nearest' }))
      resizeObserver.observe(embed)
      setTimeout(() => resizeObserver.disconnect(), KEEP_IN_VIEW_MS)
    }
    this.buttons.see.textContent = embed === null ? this.messages.seeHow : this.messages.closePicture
  }

  remove(): void {
    if (this.root.activeElement !== null) this.focusRun()
    this.section.remove()
    this.root.adoptedStyleSheets = this.root.adoptedStyleSheets.filter((sheet) => sheet !== STYLE)
  }

  private focusRun(): void {
    this.root.getElementById('run')?.focus({ preventScroll: true })
  }

  private clear(): void {
    this.log.replaceChildren()
    this.logLines.replaceChildren()
    this.renderedLines = []
    this.hasEmptyNote = false
  }

  private showLine(
    { command, inOtherTerminal, pieces }: CommandOutput,
    index: number,
    withCommand: boolean,
  ): void {
    let line = this.renderedLines[index]
    if (line === undefined) {
      line = this.renderedLines[index] = { element: this.log.appendChild(createElement('div')), pieces: 0 }
      const isAssignment = /^(export +)?\w+=\S*$/.test(command)
      if (withCommand && command !== '' && !isAssignment)
        line.element.append(
          createElement(
            'div',
            'command',
            `$ ${command}${inOtherTerminal ? `  # ${this.messages.aside}` : ''}`,
          ),
        )
    }
    for (const piece of pieces.slice(line.pieces)) {
      if (piece.to === 'note')
        line.element.append(createElement('span', 'note', this.messages.note(piece.note)))
      else if (piece.to === 'log') this.logLines.append(createElement('span', '', piece.text))
      // Wrap JSON, which is one long line, but not tables.
      else
        line.element.append(
          createElement('span', /^[{[]/.test(piece.text) ? `${piece.to} wrap` : piece.to, piece.text),
        )
    }
    line.pieces = pieces.length
  }

  private showSkipped(numbers: readonly number[]): void {
    const text = this.messages.skipped(numbers.length)
    this.skipped.hidden = numbers.length === 0
    if (this.skipped.firstChild?.textContent === text) return
    const catchUp = button(this.messages.catchUp(numbers.length), () =>
      this.callbacks.act({ action: 'catch-up', block: this.block }),
    )
    this.skipped.replaceChildren(text, catchUp)
  }
}

function createElement<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  className = '',
  text = '',
): HTMLElementTagNameMap[K] {
  return Object.assign(document.createElement(tag), { textContent: text }, className !== '' && { className })
}

function button(text: string, onclick: () => void): HTMLButtonElement {
  return Object.assign(createElement('button', '', text), { type: 'button', onclick })
}
