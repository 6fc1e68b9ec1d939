import { assertEvent, assign, fromCallback, setup, type ActorRefFrom, type SnapshotFrom } from 'xstate'

import { defined } from '../../../base/assert.ts'
import { mergeCommands, type Command, type CommandOutcome, type Sender } from './command.ts'

export interface QueuedCommand {
  readonly command: Command
  readonly sender: Sender
  /** Resolves the promise of each command that was merged into this one. */
  readonly callers: readonly ((outcome: CommandOutcome | Promise<CommandOutcome>) => void)[]
}

export type CommandMachineEvent =
  | { readonly type: 'DISPATCH'; readonly queued: QueuedCommand }
  /** The result of `isUnsettled` may have changed. */
  | { readonly type: 'WAKE' }
  | { readonly type: 'DONE' }

interface CommandMachineContext {
  readonly current: QueuedCommand | null
  readonly waiting: readonly QueuedCommand[]
}

/** Type-only placeholder for XState. */
const TYPES = {} as { context: CommandMachineContext; events: CommandMachineEvent }

/** State machine that gives each command its turn. `command-queue.ts` provides the side effects, which end with `DONE`. */
export const commandMachine = setup({
  types: TYPES,
  actors: {
    handle: fromCallback<CommandMachineEvent, QueuedCommand>(() => undefined),
    settle: fromCallback<CommandMachineEvent>(() => undefined),
  },
  guards: {
    isUnsettled: () => false,
    hasWaiting: ({ context }) => context.waiting.length > 0,
  },
  actions: {
    enqueue: assign(({ context: { waiting }, event }) => {
      assertEvent(event, 'DISPATCH')
      const [last, next] = [waiting.at(-1), event.queued]
      const command = last?.sender === next.sender ? mergeCommands(last.command, next.command) : null
      if (last === undefined || command === null) return { waiting: [...waiting, next] }
      return { waiting: waiting.with(-1, { ...next, command, callers: [...last.callers, ...next.callers] }) }
    }),
    dequeue: assign(({ context }) => ({
      current: context.waiting[0] ?? null,
      waiting: context.waiting.slice(1),
    })),
    clear: assign({ current: null }),
  },
}).createMachine({
  id: 'commands',
  context: { current: null, waiting: [] },
  initial: 'idle',
  on: { DISPATCH: { actions: 'enqueue' }, WAKE: {} },
  states: {
    idle: {
      always: [
        { guard: 'isUnsettled', target: 'settling' },
        { guard: 'hasWaiting', target: 'handling', actions: 'dequeue' },
      ],
    },
    /** Running a command and its follow-ups. */
    handling: {
      invoke: { src: 'handle', input: ({ context }) => defined(context.current, 'a command was dequeued') },
      on: { DONE: { target: 'idle', actions: 'clear' } },
    },
    /** Waiting for the page to load, or running follow-ups that no command has caused, as at the end of a step. */
    settling: { invoke: { src: 'settle' }, on: { DONE: 'idle' } },
  },
})

export type CommandActor = ActorRefFrom<typeof commandMachine>
export type CommandMachineState = SnapshotFrom<typeof commandMachine>

/** Returns the commands that have been given and have not finished, oldest first. */
export function listPendingCommands({
  context: { current, waiting },
}: CommandMachineState): readonly Command[] {
  return (current === null ? waiting : [current, ...waiting]).map(({ command }) => command)
}
