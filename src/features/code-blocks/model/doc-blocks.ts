/** A code block on a third-party documentation page, which the user can run against the simulated cluster. */

export interface DocsCodeBlock {
  readonly text: string
  /** Whether the block has a Run button. From other blocks, only variable assignments are used. */
  readonly runnable: boolean
  /**
   * Setup commands from the `data-before` attribute. Blocks in the same wrapper share its number, and the setup runs
   * once.
   */
  readonly before: { readonly wrapper: number; readonly text: string } | null
}

/** A note that etcdscope adds to a block's output, as opposed to text printed by the commands. */
export type CodeBlockNote =
  /**
   * Something the block uses is not supported. `passed` is true if it was a filter, whose input is then shown
   * unchanged.
   */
  | { readonly kind: 'lacks'; readonly what: string; readonly passed: boolean }
  | { readonly kind: 'substituted'; readonly written: string; readonly own: string }
  | { readonly kind: 'assumed'; readonly lines: string }
  | { readonly kind: 'fill-in'; readonly placeholder: string }
  | { readonly kind: 'quota'; readonly bytes: number }
  | { readonly kind: 'joined'; readonly member: string }
  | { readonly kind: 'running' | 'endless' }

/**
 * A piece of a command's output. `in` is input typed by the user or on their behalf; `log` is a line of the program's
 * log.
 */
type CommandOutputChunk =
  | { readonly to: 'out' | 'err' | 'in' | 'log'; readonly text: string }
  | { readonly to: 'note'; readonly note: CodeBlockNote }

export interface CommandOutput {
  /** The command as written on the page, or '' for a line that holds only notes. */
  readonly command: string
  /** Whether the page says to run this command in another terminal. */
  readonly inOtherTerminal: boolean
  /** The expected output shown on the page; `remarks` holds the comments after the command, without their `#`. */
  readonly expectedOutput: string
  readonly remarks: string
  /** The output so far. Append-only. */
  readonly pieces: CommandOutputChunk[]
  /** The exit code, or null while the command is running. */
  exit: number | null
}

export interface CodeBlockResult {
  /** The index of the block on the page. */
  readonly block: number
  /** Sequence number of this run on the page, since a block can run more than once. */
  readonly run: number
  readonly lines: readonly CommandOutput[]
  /**
   * Whether the block has finished. In `reads` it waits for a line of input, and in `secret` for one that is not
   * echoed.
   */
  readonly state: 'ended' | 'open' | 'reads' | 'secret'
  /**
   * Earlier blocks that were not run, as 1-based numbers among the runnable blocks. Empty if none of them changes
   * state.
   */
  readonly skipped: readonly number[]
  /** Whether the block sent a request to a member, so that there is a run to visualize. */
  readonly contactedMember: boolean
}

/** A user action on a code block. `catch-up` first runs the skipped blocks. `type` with null text sends end-of-file. */
export type CodeBlockAction =
  | { readonly action: 'run' | 'catch-up' | 'stop'; readonly block: number }
  | { readonly action: 'type'; readonly block: number; readonly text: string | null }

/** The requests that the cluster behind `etcd-run.js` handles, by kind. Errors are English messages. */
export interface CodeBlockRequests {
  /** Starts a new cluster for a page's blocks. A null `release` selects the default. */
  open: {
    request: { blocks: readonly DocsCodeBlock[]; release: string | null }
    response: { release: string }
  }
  /** Performs a user action. The response has the results of all blocks that have run. */
  act: { request: CodeBlockAction; response: readonly CodeBlockResult[] }
  replay: { request: { block: number }; response: CodeBlockReplay }
}

/** The part of the run in which a block's requests were served. */
export interface CodeBlockReplay {
  /** The URL hash of the run, at the block's start. */
  readonly link: string
  /** The end time in microseconds. */
  readonly until: number
}

/** Matches a shell prompt such as `$ `, `% `, `me@host:~$ ` or `[root@host ~]# `. */
export const SHELL_PROMPT_PATTERN = /^\s*(?:[$%❯]|[\w.-]+@[\w.-]+\S*[$#]|\[[^\]]*\][$#])(?: +|$)/

/** Matches the cluster state `existing`. A block that sets it and runs `etcd` starts the newly added member. */
export const JOIN_CLUSTER_PATTERN = /CLUSTER_STATE=["']?existing/

/**
 * Matches a line that talks to etcd: etcdctl, etcdutl, curl to a member, or goreman on a member from etcd's Procfile.
 */
export const ETCD_COMMAND_PATTERN =
  /(?:^|[|;`]|&&|\$\(|\bdo )\s*(?:(?:\w+=\S*|sudo|env|time) +)*(?:[\w.~/$"{}-]*\/)?(?:etcd[cu]tl +[-\w$\\]|goreman run (?:re)?st|curl\b.*(?:379|\$\{?\w+\}?)\/(?:v3|version|health|readyz|livez|metrics))/
