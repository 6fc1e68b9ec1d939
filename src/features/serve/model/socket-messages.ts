/** The JSON messages on the WebSocket between `etcdscope serve` and its page. */
import type { Result } from '../../../base/result.ts'
import type { Input } from '../../../model/input/input.ts'
import type { Pos } from '../../../model/position.ts'
import type { LiveRunExtension } from '../../../model/protocol/messages.ts'
import type { PlanGoal, PlanObstacle } from '../../../model/steps/plan.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { UserError } from '../../../model/errors/user-error.ts'

/**
 * The socket's path. The query parameter `from` is the number of inputs that the page already has. The token is the
 * subprotocol, so that it appears in no URL that a server could log.
 */
export const SOCKET_PATH = '/live'

/** The close codes after which the page must not reconnect. */
export const CLOSE_CODES = {
  /** `serve` has exited. */
  ended: 4000,
  /** The inputs that the page needs next have been dropped. */
  tooLong: 4001,
  tooManyPages: 4002,
} as const

export type LivePlanGoal = Extract<
  PlanGoal,
  { readonly kind: 'add-member' | 'remove-member' | 'corrupt-wal' | 'storage' }
>

/** An action that Node applies at the present. */
export type PageAction =
  | { readonly kind: 'act'; readonly input: Input }
  | { readonly kind: 'plan'; readonly goal: LivePlanGoal }
  /** A line of the console. `line` is a number that the page chooses. */
  | { readonly kind: 'line'; readonly line: number; readonly text: string }
  | { readonly kind: 'interrupt'; readonly line: number }

export interface MessageFromPage {
  readonly id: number
  readonly action: PageAction
}

/** The position just before an action took effect, or the reason that its plan is impossible. */
export type ActionOutcome = Result<{ readonly pos: Pos; readonly obstacle?: PlanObstacle }, UserError>

/** The state of the session that is not part of the run. */
export interface SessionStatus {
  /** The present simulated time, which may be far beyond `until`. */
  readonly now: number
  /** `host:port` of each member. */
  readonly endpoints: readonly string[]
  readonly refusedCalls: number
  /** Set once the session no longer fits in a recording. */
  readonly isTooLong: boolean
}

/** The output of a console line so far. */
export interface LineOutput {
  readonly kind: 'output'
  readonly line: number
  readonly stdout: string
  readonly stderr: string
  readonly isStreaming: boolean
  /** The exit code, or null while the line runs. */
  readonly exit: number | null
}

export type MessageToPage =
  /** The first message. The recording has no inputs. */
  | { readonly kind: 'start'; readonly recording: Recording }
  | (LiveRunExtension & { readonly status: SessionStatus })
  | { readonly kind: 'outcome'; readonly id: number; readonly outcome: ActionOutcome }
  | LineOutput
