import type { Part } from '../../i18n/part.ts'
import styles from './Parts.module.css'
import { termLine, termStyle } from './term-paint.ts'

/** A sentence, coloured: a term in its hue, keys in mono. */
export function Parts({ parts }: { readonly parts: readonly Part[] }) {
  return parts.map((part, i) => <PartSpan key={i} part={part} />)
}

function PartSpan({ part }: { readonly part: Part }) {
  const name = [styles[part.kind], part.strong ? styles.strong : ''].join(' ')
  if (part.kind === 'text' && !part.strong) return part.text
  if (part.kind === 'write') return <Write part={part} />
  return (
    <span className={name} style={part.kind === 'term' ? { color: termLine(part.term) } : undefined}>
      {part.kind === 'key' ? <Typed text={part.text} /> : part.text}
    </span>
  )
}

/** A browser may end a line behind any hyphen; a flag stays in one piece. */
function Typed({ text }: { readonly text: string }) {
  return text.split(/(--[\w-]+)/).map((piece, i) =>
    i % 2 === 0 ? (
      piece
    ) : (
      <span key={i} className={styles.flag}>
        {piece}
      </span>
    ),
  )
}

/** An entry as the log draws it: its term, and what it writes. A space before it belongs to the sentence. */
function Write({ part }: { readonly part: Part & { readonly kind: 'write' } }) {
  const text = part.text.trimStart()
  return (
    <>
      {text === part.text ? '' : ' '}
      <span className={styles.write} style={termStyle(part.term)}>
        <i aria-hidden="true">{part.term}</i>
        <span>{text}</span>
      </span>
    </>
  )
}
