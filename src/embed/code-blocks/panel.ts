import type { AnswerLine, BlockAct, BlockAnswer } from '../../model/blocks.ts'
import { sheetOf } from './handover.ts'
import type { RunWords } from './words.ts'

/** Fonts and colours are the page's. *Run* stays where it was pressed, at the top right. */
const STYLE = sheetOf(`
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

const GROWS_MS = 1500

export interface PanelActs {
  readonly act: (act: BlockAct) => void
  readonly startOver: () => void
  readonly togglePicture: () => void
}

/** The answer below one block. What it has shown stays, so a screen reader says each line once. */
export class Panel {
  private readonly section = make('section')
  private readonly log = make('div')
  private readonly logLines = make('div', 'wrap')
  private readonly folded = make('details')
  private readonly summary = make('summary')
  private readonly form = make('form')
  private readonly field = make('input')
  private readonly skipped = make('div', 'skipped')
  private readonly status = make('span')
  private readonly footer = make('footer')
  private readonly buttons: Readonly<Record<'stop' | 'see' | 'end', HTMLButtonElement>>
  private shown: { readonly element: HTMLElement; pieces: number }[] = []
  private run = 0
  private saidNothing = false
  private picture: HTMLElement | null = null

  /** `pre`: the block, whose font the answer takes. */
  constructor(
    private readonly host: HTMLElement,
    pre: Element,
    private readonly block: number,
    private readonly words: RunWords,
    private readonly acts: PanelActs,
  ) {
    const { section, log, form, field } = this
    this.buttons = {
      stop: button(words.stop, () => acts.act({ does: 'stop', block })),
      see: button(words.seeHow, acts.togglePicture),
      end: button(words.endInput, () => acts.act({ does: 'type', block, text: null })),
    }
    section.style.setProperty(
      '--mono',
      getComputedStyle(pre.querySelector('code') ?? pre).fontFamily || 'monospace',
    )
    section.style.setProperty('--text', getComputedStyle(host).fontFamily)
    Object.assign(log, { role: 'log', tabIndex: 0, ariaLabel: words.answer, translate: false })
    Object.assign(field, {
      autocomplete: 'off',
      autocapitalize: 'off',
      spellcheck: false,
      enterKeyHint: 'send',
    })
    // Sites have keys of their own, and cannot see that these go to a field.
    field.onkeydown = (event) => event.stopPropagation()
    form.onsubmit = (event) => {
      event.preventDefault()
      acts.act({ does: 'type', block, text: field.value })
      field.value = ''
    }
    form.append(field, this.buttons.end)
    this.logLines.tabIndex = 0
    this.folded.append(this.summary, this.logLines)
    this.footer.append(
      this.status,
      this.buttons.stop,
      this.buttons.see,
      button(words.startOver, acts.startOver),
    )
    for (const one of [this.folded, form, this.skipped, this.footer]) one.hidden = true
    section.append(log, form, this.folded, this.skipped, this.footer)
    if (!this.root.adoptedStyleSheets.includes(STYLE))
      this.root.adoptedStyleSheets = [...this.root.adoptedStyleSheets, STYLE]
    this.root.append(section)
  }

  private get root(): ShadowRoot {
    return this.host.shadowRoot as ShadowRoot
  }

  /** `isMeant`: the reader's last act was for it, so it may take the focus. */
  show({ run, lines, state, skipped, asked }: BlockAnswer, release: string, isMeant: boolean): void {
    const { words, log, field, form } = this
    const focused = this.root.activeElement
    if (run !== this.run) this.clear()
    this.run = run
    const withCommands = lines.filter(({ command }) => command !== '').length > 1
    const wasAtEnd = log.scrollTop > 0 && log.scrollTop + log.clientHeight >= log.scrollHeight - 2
    for (const [i, line] of lines.entries()) this.showLine(line, i, withCommands)
    const isSilent =
      state === 'ended' &&
      lines.every(({ pieces }) => pieces.every(({ to }) => to === 'log' || to === 'note'))
    if (isSilent && !this.saidNothing) log.append(make('span', 'note', words.nothing))
    this.saidNothing = isSilent
    this.folded.hidden = this.logLines.childElementCount === 0
    this.summary.textContent = words.logs(this.logLines.childElementCount)
    const reads = state === 'reads' || state === 'secret'
    if (reads || wasAtEnd) log.scrollTop = log.scrollHeight
    const beginsToRead = reads && form.hidden
    form.hidden = !reads
    field.type = state === 'secret' ? 'password' : 'text'
    field.placeholder = field.ariaLabel = state === 'secret' ? words.password : words.input
    this.buttons.end.hidden = state === 'secret'
    this.buttons.stop.hidden = state === 'ended'
    this.buttons.see.hidden = !asked
    this.section.className = state === 'open' ? 'open' : ''
    this.status.textContent = state === 'open' ? words.waiting : words.simulated(release)
    this.footer.hidden = false
    this.showSkipped(skipped)
    if (beginsToRead && (state === 'secret' || !asked || !isMeant)) field.focus()
    else if (focused !== null && (!focused.isConnected || focused.closest('[hidden]') !== null))
      this.focusRun()
  }

  fail(): void {
    this.clear()
    this.log.append(make('span', 'note', this.words.failed))
  }

  /** null takes it away. */
  showPicture(picture: HTMLElement | null): void {
    this.picture?.remove()
    this.picture = picture
    if (picture !== null) {
      this.footer.after(picture)
      // It has its height only when its cover is made.
      const grows = new ResizeObserver(() => picture.scrollIntoView({ block: 'nearest' }))
      grows.observe(picture)
      setTimeout(() => grows.disconnect(), GROWS_MS)
    }
    this.buttons.see.textContent = picture === null ? this.words.seeHow : this.words.closePicture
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
    this.shown = []
    this.saidNothing = false
  }

  private showLine({ command, aside, pieces }: AnswerLine, place: number, withCommand: boolean): void {
    let line = this.shown[place]
    if (line === undefined) {
      line = this.shown[place] = { element: this.log.appendChild(make('div')), pieces: 0 }
      const isAssignment = /^(export +)?\w+=\S*$/.test(command)
      if (withCommand && command !== '' && !isAssignment)
        line.element.append(make('div', 'command', `$ ${command}${aside ? `  # ${this.words.aside}` : ''}`))
    }
    for (const piece of pieces.slice(line.pieces)) {
      if (piece.to === 'note') line.element.append(make('span', 'note', this.words.note(piece.note)))
      else if (piece.to === 'log') this.logLines.append(make('span', '', piece.text))
      // A table keeps its lines; JSON has only one.
      else
        line.element.append(
          make('span', /^[{[]/.test(piece.text) ? `${piece.to} wrap` : piece.to, piece.text),
        )
    }
    line.pieces = pieces.length
  }

  private showSkipped(numbers: readonly number[]): void {
    const text = this.words.skipped(numbers.length)
    this.skipped.hidden = numbers.length === 0
    if (this.skipped.firstChild?.textContent === text) return
    const catchUp = button(this.words.catchUp(numbers.length), () =>
      this.acts.act({ does: 'catch-up', block: this.block }),
    )
    this.skipped.replaceChildren(text, catchUp)
  }
}

function make<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  className = '',
  text = '',
): HTMLElementTagNameMap[K] {
  return Object.assign(document.createElement(tag), { textContent: text }, className !== '' && { className })
}

function button(text: string, onclick: () => void): HTMLButtonElement {
  return Object.assign(make('button', '', text), { type: 'button', onclick })
}
