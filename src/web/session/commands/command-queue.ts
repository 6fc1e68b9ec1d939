import { createActor, fromCallback } from 'xstate'

import {
  commandMachine,
  type CommandActor,
  type CommandMachineEvent,
  type QueuedCommand,
} from './command-machine.ts'
import { COMMAND_EFFECTS, type Command, type CommandOutcome, type Dispatch, type Sender } from './command.ts'

interface CommandQueueDeps {
  readonly handle: (command: Command, sender: Sender) => CommandOutcome | Promise<CommandOutcome>
  /** Returns whether the worker is starting or a story is loading. Call `wake` when that changes. */
  readonly isLoading: () => boolean
  /** Returns whether the store is calling its subscribers. A command that one of them gives starts afterward. */
  readonly isNotifying: () => boolean
}

/**
 * The owner of the playhead. It handles one command at a time, in the order in which they were given, and playback advances
 * only while it is idle.
 *
 * A **follow-up** is work that a change of state calls for, such as going to a story's new step or opening a member in the
 * worker. Follow-ups also run one at a time, and ahead of the waiting commands, so each command starts from a settled state.
 */
export class CommandQueue {
  private readonly deps: CommandQueueDeps
  readonly actor: CommandActor
  private readonly followUps = new Set<() => Promise<void> | void>()
  private isStopped = false

  constructor(deps: CommandQueueDeps) {
    this.deps = deps
    this.actor = createActor(
      commandMachine.provide({
        guards: { isUnsettled: ({ context }) => deps.isNotifying() || this.isUnsettled(context.waiting) },
        actors: {
          handle: fromCallback<CommandMachineEvent, QueuedCommand>(({ input, sendBack }) => {
            const outcome = this.start(input.command, input.sender)
            for (const resolve of input.callers) resolve(outcome)
            const finish = (): void => sendBack({ type: 'DONE' })
            if (outcome instanceof Promise) outcome.then(finish, finish)
            else finish()
          }),
          // A follow-up is requested in the middle of another machine's transition, which must end first.
          settle: fromCallback<CommandMachineEvent>(({ sendBack }) =>
            queueMicrotask(() => void this.settle().finally(() => sendBack({ type: 'DONE' }))),
          ),
        },
      }),
    )
  }

  /** If the queue is idle, the command starts before this returns, unless a subscriber of the store has given it. */
  readonly dispatch: Dispatch = (command, sender = 'page') =>
    new Promise((resolve) =>
      this.actor.send({ type: 'DISPATCH', queued: { command, sender, callers: [resolve] } }),
    )

  /** Runs a command as part of the one that is being handled. Only for a handler, which would wait forever for `dispatch`. */
  async perform(command: Command): Promise<CommandOutcome> {
    await this.settle()
    return this.start(command, 'page')
  }

  /** Requests a follow-up, unless the same function is already waiting. Returns a function that cancels it if it has not started. */
  followUp(work: () => Promise<void> | void): () => void {
    this.followUps.add(work)
    this.wake()
    return () => void this.followUps.delete(work)
  }

  /**
   * Waits for the page to load, and runs the follow-ups. Only for a handler that needs their effect before it goes on. Resolves to
   * false if the user leaves the page before it has loaded.
   */
  async settle(): Promise<boolean> {
    while (this.isUnsettled()) {
      const [work] = this.followUps
      if (this.deps.isLoading()) await this.waitUntil(() => !this.deps.isLoading() || !this.isUnsettled())
      else if (work !== undefined && this.followUps.delete(work)) await work()
    }
    return !this.deps.isLoading() && !this.isStopped
  }

  /** Returns whether nothing is queued or in flight. */
  isIdle(): boolean {
    return this.actor.getSnapshot().value === 'idle'
  }

  whenIdle(): Promise<void> {
    return this.waitUntil(() => this.isIdle())
  }

  wake(): void {
    this.actor.send({ type: 'WAKE' })
  }

  /** Resolves all waiting and later commands without handling them. */
  stop(): void {
    this.isStopped = true
    this.wake()
  }

  /** Runs a command and its follow-ups. One that needs no waiting, such as Pause, finishes synchronously. */
  private start(command: Command, sender: Sender): CommandOutcome | Promise<CommandOutcome> {
    try {
      const outcome = this.isStopped ? {} : this.deps.handle(command, sender)
      const isFinished = !(outcome instanceof Promise) && !this.isUnsettled()
      return isFinished ? outcome : Promise.resolve(outcome).finally(() => this.settle())
    } catch (error) {
      // A bug in one handler must not stop the actor.
      return Promise.reject(error instanceof Error ? error : new Error(String(error)))
    }
  }

  private isUnsettled(waiting = this.actor.getSnapshot().context.waiting): boolean {
    if (this.isStopped) return false
    return this.deps.isLoading() ? !leavesPage(waiting) : this.followUps.size > 0
  }

  private waitUntil(condition: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      if (condition()) return resolve()
      const subscription = this.actor.subscribe(() => {
        if (!condition()) return
        subscription.unsubscribe()
        resolve()
      })
    })
  }
}

/** Returns whether the waiting commands go to another page before any of them needs the run of this one. */
function leavesPage(waiting: readonly QueuedCommand[]): boolean {
  const effects = waiting.map(({ command }) => COMMAND_EFFECTS[command.type])
  return effects.find((effect) => effect !== 'setting') === 'page'
}
