import type { Name } from '../name.ts'
import type { Pos } from '../position.ts'

/** The state of the user's terminal at one moment. */
export interface ConsoleView {
  /** The last few hundred commands, in the order typed. */
  readonly lines: readonly ConsoleLine[]
  /**
   * How the next typed line is handled: as a command, as stdin for the foreground command, or queued until that command
   * ends.
   */
  readonly next: 'command' | 'input' | 'waits'
  /** The number of the foreground command, or null if there is none. */
  readonly foreground: number | null
  /** The members' client addresses as etcdctl writes them, such as `127.0.0.1:2379` for `n1`. */
  readonly endpoints: readonly Endpoint[]
}

export interface Endpoint {
  readonly member: Name
  readonly address: string
}

export interface ConsoleLine {
  /** The command's sequence number in the run, starting at 0. */
  readonly number: number
  readonly text: string
  readonly typedAt: Pos
  /** When the command started, or null while it is queued behind the previous one. */
  readonly startedAt: Pos | null
  readonly endedAt: Pos | null
  readonly state: 'queues' | 'waits' | 'reads' | 'listens' | 'ended'
  /** The exit code, or null until the command ends. */
  readonly exit: number | null
  /** The command's stdout, stderr and typed input, in order. Adjacent pieces are from different streams. */
  readonly pieces: readonly { readonly to: 'out' | 'err' | 'in'; readonly text: string }[]
  /** Whether the command sent a request to the cluster, so that it has a lifecycle to show. */
  readonly sendsRequest: boolean
  /** The member that the command contacted, or null if it contacted none or several. */
  readonly target: Name | null
}

/** One stage in the lifecycle of a console command's request. */
export interface RequestLifecycleStep {
  readonly stage:
    | 'sent'
    | 'lost'
    | 'taken'
    | 'forwarded'
    | 'appended'
    | 'stored'
    | 'committed'
    | 'applied'
    | 'read-asked'
    | 'read-confirmed'
    | 'answered'
    | 'heard'
    | 'done'
    | 'failed'
    | 'unknown'
  /** The member where the stage happened, or the client for its own sends and receives. */
  readonly at: Name
  /** The recipient or sender, or '' if there is none. */
  readonly other: Name
  /** The log index, or 0 for none. */
  readonly index: number
  readonly pos: Pos
  /** The number of the message sent in this stage, or 0 for none. */
  readonly message: number
  /** The number of the client request that this stage belongs to. */
  readonly request: number
}

/** Tab completion candidates for the word at the caret. */
export interface TabCompletions {
  /** The offset at which the word being completed starts. */
  readonly from: number
  readonly words: readonly string[]
}

/**
 * Ctrl-C. Interrupts the command whose number follows, or else the foreground command, or else the newest running one.
 */
export const CTRL_C = '\u0003'

/** Ctrl-D. Ends the standard input of the foreground command. */
export const CTRL_D = '\u0004'

/** Ctrl-Z. Moves the foreground command to the background, as with `&`. */
export const CTRL_Z = '\u001a'
