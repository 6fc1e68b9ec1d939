/**
 * Runs `marked` on a work budget. It takes quadratic time on some input, such as unclosed emphasis or a long list item,
 * and minutes at a story's size limit. Work is estimated in characters scanned, so it is the same on every machine.
 */
import { Lexer, Tokenizer, type Token, type Tokens } from 'marked'

import { StoryError } from './page.ts'

/** About a second at worst. The longest built-in page needs about 1% of it. */
const MAX_WORK = 16_000_000
/** The fixed cost of a block or a table cell. */
const WORK_PER_TOKEN = 100
/** Matches the inline syntax for which the lexer searches the rest of the paragraph for a closing delimiter. */
const OPENING_DELIMITER = /[*_~[<`]/g
/** Plain text is slightly superlinear too, so this many characters count as one opening delimiter. */
const CHARACTERS_PER_DELIMITER = 100

/** Matches the start of a list or a quote. */
const CONTAINER_START = /^ {0,3}(?:>|(?:[*+-]|\d{1,9}[.)])\s)/
/** Matches where any list or quote has ended: at unindented text after a blank line. */
const CONTAINER_END = /\n\n(?![\s>]|(?:[*+-]|\d{1,9}[.)])\s)/
/** A list or a quote is copied once for each of its lines, and copying is this much faster than scanning. */
const COPY_SPEEDUP = 50

/** Splits untrusted Markdown into tokens. Throws `StoryError` if that takes too much work. */
export function lexMarkdown(text: string): readonly Token[] {
  let work = 0
  const spend = (amount: number): void => {
    work += amount
    if (work > MAX_WORK)
      throw new StoryError(1, 'this page is too complex to parse: shorten its paragraphs, lists and tables')
  }

  class BudgetedTokenizer extends Tokenizer {
    /** The lexer tries this rule first for every block. The other rules may scan up to the next blank line or fence. */
    override space(rest: string): Tokens.Space | undefined {
      const end = rest.search(/\n(?:\n|```)/)
      spend(WORK_PER_TOKEN + (end < 0 ? rest.length : end))
      return super.space(rest)
    }

    override list(rest: string): Tokens.List | undefined {
      spend(estimateContainerWork(rest))
      return super.list(rest)
    }

    override blockquote(rest: string): Tokens.Blockquote | undefined {
      spend(estimateContainerWork(rest))
      return super.blockquote(rest)
    }
  }

  class BudgetedLexer extends Lexer {
    override inline(source: string, tokens?: Token[]): Token[] {
      spend(WORK_PER_TOKEN)
      return super.inline(source, tokens)
    }

    override inlineTokens(source: string, tokens?: Token[]): Token[] {
      const delimiters = source.match(OPENING_DELIMITER)?.length ?? 0
      spend(source.length * (delimiters + source.length / CHARACTERS_PER_DELIMITER))
      return super.inlineTokens(source, tokens)
    }
  }

  return new BudgetedLexer({ gfm: true, tokenizer: new BudgetedTokenizer() }).lex(text)
}

/** Returns the work for the list or quote at the start of `text`, or 0 if there is none. */
function estimateContainerWork(text: string): number {
  if (!CONTAINER_START.test(text)) return 0
  const [container = ''] = text.split(CONTAINER_END, 1)
  return container.length * (1 + container.split('\n').length / COPY_SPEEDUP)
}
