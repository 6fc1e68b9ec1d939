/** What a line of the shell is made of. `quoted`: it stays one word, whatever it stands for. */
export type Part = { readonly quoted: boolean } & (
  | { readonly kind: 'text'; readonly text: string }
  /** `otherwise`: of `${X:-otherwise}`. */
  | { readonly kind: 'variable'; readonly name: string; readonly otherwise: Word }
  | { readonly kind: 'output'; readonly of: Script }
  | { readonly kind: 'sum'; readonly of: Word }
)

export type Word = readonly Part[]

/** `how`: `>`, `>>`, `2>`, `&>`, `2>&`, `<`; `<<` for a text that is given in the script itself. */
export interface Redirect {
  readonly how: string
  word: Word
}

export type Command = { readonly redirects: readonly Redirect[] } & (
  | {
      readonly kind: 'simple'
      readonly sets: readonly (readonly [name: string, value: Word])[]
      readonly words: readonly Word[]
    }
  | { readonly kind: 'for'; readonly name: string; readonly items: readonly Word[]; readonly body: Script }
  | { readonly kind: 'while'; readonly test: Script; readonly body: Script }
)

/** `then`: what stands behind it: `;`, `&`, `&&` or `||`. */
export interface Pipeline {
  readonly commands: readonly Command[]
  readonly then: string
}

export type Script = readonly Pipeline[]

/** The text ends in the middle of something: more lines may finish it. */
export class Unfinished extends Error {}

/** A real shell knows it, and this one does not. The message is what was written. */
export class NotHere extends Error {}
