/** The code blocks of somebody's page of documentation, and what the reader is shown when they run. */

export interface PageBlock {
  readonly text: string
  /** It has a button. Of the others only the variables count. */
  readonly runs: boolean
  /** What the page supposes: `data-before`. Blocks in one wrapper have the same number, and it is done once. */
  readonly before: { readonly wrapper: number; readonly text: string } | null
}

/** What the page itself has to say, beside what the programs print. */
export type BlockNote =
  /** `passed`: it was a filter, and what it would have read is shown. */
  | { readonly kind: 'lacks'; readonly what: string; readonly passed: boolean }
  | { readonly kind: 'stands-for'; readonly written: string; readonly own: string }
  | { readonly kind: 'supposed'; readonly lines: string }
  | { readonly kind: 'fill-in'; readonly placeholder: string }
  | { readonly kind: 'quota'; readonly bytes: number }
  | { readonly kind: 'joined'; readonly member: string }
  | { readonly kind: 'running' | 'endless' }

/** `in`: the reader, or the page for him, typed it. `log`: a line of the program's own log. */
export type AnswerPiece =
  | { readonly to: 'out' | 'err' | 'in' | 'log'; readonly text: string }
  | { readonly to: 'note'; readonly note: BlockNote }

export interface AnswerLine {
  /** As the page has it; '' for what is only the page's own notes. */
  readonly command: string
  /** The page says that it is typed in another terminal. */
  readonly aside: boolean
  /** What the page prints as its answer, and the comments behind it, without their `#`. */
  readonly printed: string
  readonly remarks: string
  /** Only ever grows. */
  readonly pieces: AnswerPiece[]
  /** null: it has not ended. */
  exit: number | null
}

export interface BlockAnswer {
  /** Its place among the page's blocks. */
  readonly block: number
  /** Numbers the runs of a page: the same block may run again. */
  readonly run: number
  readonly lines: readonly AnswerLine[]
  /** `reads`, `secret`: it takes a line of the reader's, shown or not. */
  readonly state: 'ended' | 'open' | 'reads' | 'secret'
  /** Earlier blocks that were not run, counted from 1 among those with a button; empty when none of them changes anything. */
  readonly skipped: readonly number[]
  /** A member was asked something: there is a picture of it. */
  readonly asked: boolean
}

/** What a reader does to a block. `catch-up`: runs those that it skipped, then it. `type` null: the end of the input. */
export type BlockAct =
  | { readonly does: 'run' | 'catch-up' | 'stop'; readonly block: number }
  | { readonly does: 'type'; readonly block: number; readonly text: string | null }

export type ToBlocksWorker =
  | { readonly does: 'open'; readonly blocks: readonly PageBlock[]; readonly release: string | null }
  | { readonly does: 'picture'; readonly block: number }
  | BlockAct

/** One for each message, in their order. `picture`: what follows `#` in its address, and the microsecond at which it has shown all. */
export interface FromBlocksWorker {
  readonly release: string
  readonly answers: readonly BlockAnswer[]
  readonly picture?: { readonly link: string; readonly until: number }
  readonly error?: string
}

/** `$ `, `% `, `me@host:~$ `, `[root@host ~]# `. */
export const PROMPT = /^\s*(?:[$%❯]|[\w.-]+@[\w.-]+\S*[$#]|\[[^\]]*\][$#])(?: +|$)/

/** A block that sets this and starts `etcd` starts the member that was added. */
export const JOINS = /CLUSTER_STATE=["']?existing/

/** Somewhere in a line, in the place of a program: etcdctl, etcdutl, curl to a member, or goreman at one of etcd's Procfile. */
export const ASKS_ETCD =
  /(?:^|[|;`]|&&|\$\(|\bdo )\s*(?:(?:\w+=\S*|sudo|env|time) +)*(?:[\w.~/$"{}-]*\/)?(?:etcd[cu]tl +[-\w$\\]|goreman run (?:re)?st|curl\b.*(?:379|\$\{?\w+\}?)\/(?:v3|version|health|readyz|livez|metrics))/
