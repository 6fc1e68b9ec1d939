/** The content of a story's figure. `drawFigure` turns it into marks, and `listFigureLines` into text. */
export interface Figure {
  /** Empty if the blocks have headings of their own. */
  readonly title: string
  /** A remark at the right end of the title, such as a unit. */
  readonly aside?: string
  readonly blocks: readonly FigureBlock[]
}

export type FigureBlock =
  | { readonly kind: 'note'; readonly text: string }
  | FigureTable
  | { readonly kind: 'bars'; readonly rows: readonly FigureBar[] }
  | FigureCards
  | { readonly kind: 'requests'; readonly rows: readonly FigureRequest[] }

export interface FigureTable {
  readonly kind: 'table'
  readonly columns: readonly string[]
  /** The first cell of a row names it, and is followed by a cell for each column. */
  readonly rows: readonly (readonly string[])[]
  readonly footer: readonly string[]
}

export interface FigureBar {
  readonly name: string
  readonly label: string
  readonly value: string
  /** How full the bar is, from 0 to 1. Null if `value` is a remark and not an amount. */
  readonly share: number | null
}

export interface FigureCards {
  readonly kind: 'cards'
  readonly heading?: string
  readonly cards: readonly FigureCard[]
  /** A statement about all the cards, written under a bracket. */
  readonly bracket?: string
}

export interface FigureCard {
  readonly name: string
  readonly notes: readonly string[]
  readonly isAbsent: boolean
}

export interface FigureRequest {
  readonly sender: string
  readonly command: string
  /** Output that ends with a newline is laid out as in a terminal. Other output may follow the command on its line. */
  readonly output: string
  readonly status: string
}

/** Returns a figure's content as lines of text, for screen readers. The title is not among them. */
export function listFigureLines({ blocks }: Figure): readonly string[] {
  return blocks.flatMap(listBlockLines).map((line) => line.replaceAll(/\s+/g, ' ').trim())
}

/** Returns a figure's text on one line, for an alt text. */
export function describeFigure(figure: Figure): string {
  const body = listFigureLines(figure)
    .join('; ')
    .replace(/[.。]$/, '')
  return `${joinPresent([figureHeading(figure), body], ': ')}.`
}

export function figureHeading({ title, aside }: Figure): string {
  return joinPresent([title, aside], ' · ')
}

function listBlockLines(block: FigureBlock): readonly string[] {
  switch (block.kind) {
    case 'note':
      return [block.text]
    case 'table':
      return [...block.rows, block.footer].map(([name, ...cells]) => {
        const values = cells.map((cell, i) => (cell === '' ? '' : `${block.columns[i]} ${cell}`))
        return `${name}: ${joinPresent(values, ', ')}`
      })
    case 'bars':
      return block.rows.map(({ name, label, value }) => `${name}: ${joinPresent([label, value], ', ')}`)
    case 'cards': {
      const cards = block.cards.map(({ name, notes }) => `${name} (${notes.join(', ')})`)
      return [joinPresent([block.heading, cards.join(', '), block.bracket], ': ')]
    }
    case 'requests':
      return block.rows.map(({ sender, command, output, status }) =>
        joinPresent([`${sender} ${command}`, `${output} ${status}`.trim()], ' → '),
      )
  }
}

function joinPresent(parts: readonly (string | undefined)[], separator: string): string {
  return parts.filter((part) => part !== undefined && part !== '').join(separator)
}
