/** One part of a shell word: literal text or an expansion. A `quoted` part is not subject to word splitting. */
export type ShellWordPart = { readonly quoted: boolean } & (
  | { readonly kind: 'text'; readonly text: string }
  /** A variable expansion. `otherwise` is the default in `${X:-otherwise}`. */
  | { readonly kind: 'variable'; readonly name: string; readonly otherwise: ShellWord }
  | { readonly kind: 'output'; readonly of: ShellScript }
  | { readonly kind: 'sum'; readonly of: ShellWord }
)

export type ShellWord = readonly ShellWordPart[]

/** A shell redirection. `how` is `>`, `>>`, `2>`, `&>`, `2>&` or `<`, or `<<` for a here-document or here-string. */
export interface ShellRedirect {
  readonly how: string
  word: ShellWord
}

export type ShellCommand = { readonly redirects: readonly ShellRedirect[] } & (
  | {
      readonly kind: 'simple'
      readonly assignments: readonly (readonly [name: string, value: ShellWord])[]
      readonly words: readonly ShellWord[]
    }
  | {
      readonly kind: 'for'
      readonly name: string
      readonly items: readonly ShellWord[]
      readonly body: ShellScript
    }
  | { readonly kind: 'while'; readonly test: ShellScript; readonly body: ShellScript }
)

/** A shell pipeline. `then` is the operator that follows it: `;`, `&`, `&&` or `||`. */
export interface ShellPipeline {
  readonly commands: readonly ShellCommand[]
  readonly then: string
}

export type ShellScript = readonly ShellPipeline[]

/** Thrown when shell input ends in the middle of a construct that more lines could complete. */
export class IncompleteShellInputError extends Error {}

/**
 * Thrown for syntax, a program or a flag that a real shell supports and this one does not. The message is the offending
 * text.
 */
export class UnsupportedShellError extends Error {}
