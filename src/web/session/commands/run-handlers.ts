import type { StoreApi } from 'zustand/vanilla'

import { deepEqual } from '../../../base/deep-equal.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import type { World } from '../../../model/frames/world.ts'
import { sentByUser, USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { KeyRequest } from '../../../model/input/client-request.ts'
import type { Name } from '../../../model/name.ts'
import { type Pos, posAtEndOfInstant } from '../../../model/position.ts'
import type { Input } from '../../../model/input/input.ts'
import type { LineOutput } from '../../../model/protocol/queries.ts'
import type { WorkerResult } from '../../../model/protocol/messages.ts'
import { parseRecording } from '../../../model/recording/recording-parse.ts'
import { formatUserError } from '../../../model/errors/user-error-text.ts'
import type { UserError } from '../../../model/errors/user-error.ts'
import { splitLabCommands } from '../../../story/script/lab-commands.ts'
import type { AppState, ClientFormFields } from '../store/app-state.ts'
import { chooseContact, getFormTarget, nextSampleWrite, selectReadKey } from '../sample-requests.ts'
import type { FirstRun, SessionParts } from '../session-parts.ts'
import { canPartition, createPartitionFault, findFaultTarget } from '../fault-inputs.ts'
import type { Command, CommandHandlers, CommandOutcome } from './command.ts'
import { WatchedLines } from './watched-lines.ts'
import { hasActions } from '../kept/kept-run.ts'
import { readCapabilities } from '../capabilities.ts'
import { selectCanRetry } from '../retries.ts'
import { changeView } from '../store/change-view.ts'
import { selectTourPicture, type TourState } from '../tour.ts'

/** Creates the handlers of the commands that change the run. They report errors as a notice. */
export function createRunHandlers(parts: SessionParts, first: FirstRun, tour: StoreApi<TourState>) {
  const { store, client, frames, run, modes, playback, notices } = parts
  const watchedLines = new WatchedLines(parts)
  let sentForm: ClientFormFields | null = null
  /** Hides the invitation to act once the user has done so. */
  const dismissInvitation = (): void => {
    if (store.getState().view.showsFirstActionHint) changeView(store, { showsFirstActionHint: false })
  }
  const act = async (...inputs: readonly Input[]): Promise<void> => {
    const at = separatePuts(frames.actionPos(), inputs, store.getState())
    run.reportIfError(await run.request({ kind: 'act', at, inputs }))
    dismissInvitation()
  }
  const findTourKey = () => selectTourPicture(tour.getState(), store.getState())?.key
  const sendRequest = async (request: KeyRequest, member: Name | null): Promise<void> => {
    const { view, moment } = store.getState()
    const to = member ?? chooseContact(view.stage.member, moment?.world)
    if (to === undefined) return notices.showError({ why: 'nobody-runs' })
    await act({ kind: 'client', client: USER_CLIENT_NAME, request, to: [to] })
  }
  const runLine = async ({ text, typed, at, watch: wantsWatch }: LineToRun) => {
    if (run.source !== null) return run.source.runLine(text, typed).finally(dismissInvitation)
    const { version } = store.getState().run
    const isAwaited = !typed && at === undefined
    // A hidden tab plays nothing, so its caller would wait forever.
    const watch = wantsWatch && !(isAwaited && typeof document !== 'undefined' && document.hidden)
    const response = await run.request({
      kind: 'run-line',
      at: at ?? frames.currentPos(),
      line: text,
      watch,
      typed,
      isScheduled: at !== undefined,
      notBefore: watchedLines.waitsUntil,
    })
    if (!response.ok) return { outputs: [Promise.resolve(toFailedOutput(response.error))] }
    dismissInvitation()
    if (typed) playback.playFor('console')
    if (watch && isAwaited)
      return { outputs: [watchedLines.watch(text, response.value, store.getState().run.version !== version)] }
    const { stdout, stderr, exit } = response.value
    return { outputs: [Promise.resolve({ stdout, stderr, exit })] }
  }
  /** Runs all commands of a text, or none if one cannot be parsed. Only the last is watched. */
  const runLines = async (given: LineToRun) => {
    // The worker splits the console's text, because it knows which lines a command reads as its input.
    if (!given.text.includes('\n') || (given.typed && run.source === null)) return runLine(given)
    const { validateCommands } = await import('../../../story/script/terminal-line.ts')
    const commands = splitLabCommands(given.text).filter(({ text }) => text.trim() !== '')
    const error = validateCommands(commands, given.typed)
    if (error !== null) return { outputs: [Promise.resolve(toFailedOutput({ why: 'message', text: error }))] }
    const outputs: Promise<LineOutput>[] = []
    for (const [i, { text }] of commands.entries()) {
      const watch = given.watch && i === commands.length - 1
      outputs.push(...(await runLine({ ...given, text, watch })).outputs)
    }
    return { outputs: [Promise.all(outputs).then(joinOutputs)] }
  }
  const playScript = async (recording: unknown, script: string): Promise<WorkerResult<'play-script'>> => {
    const parsed = parseRecording(recording)
    if (!parsed.ok) return err({ why: 'bad-recording', problem: parsed.error })
    await run.opened()
    return client.request({ kind: 'play-script', recording: parsed.value, script })
  }
  return {
    act: ({ inputs }) => act(...inputs),
    writeSample: ({ member }) => sendRequest(nextSampleWrite(store.getState(), findTourKey()), member),
    readSample: ({ member, serializable }) =>
      sendRequest(
        { verb: 'get', key: findTourKey() ?? selectReadKey(store.getState()), serializable },
        member,
      ),
    isolate: async ({ member }) => {
      const world = store.getState().moment?.world
      if (world === undefined || !canPartition(world) || world.links.groups !== null) return
      const target = findFaultTarget(world, member)
      if (target === undefined) return notices.showError({ why: 'nobody-runs' })
      await act(createPartitionFault(world, [target.name]))
    },
    sendForm: ({ form, client: sender }) => {
      // The form was submitted twice before it had been cleared.
      if (form === sentForm) return
      const input = formToInput(form, sender, store.getState().moment?.world)
      if (!input.ok) return notices.showError(input.error)
      sentForm = form
      // Clear the form for the next request, unless the user is already typing it. The sent one appears in the request list.
      if (store.getState().view.clientForm === form) {
        modes.send({ type: 'CLOSE_FORM' })
        changeView(store, { clientForm: { ...form, key: '', value: '' } })
      }
      return act(input.value)
    },
    retryRequest: async ({ request }) => {
      if (!selectCanRetry(store.getState(), request)) return
      // Opening the request's row has rewound the run, and acting there would drop all that has happened since.
      const { seenTo, isLive } = store.getState().run
      if (readCapabilities(parts).hasActivityList && !isLive && frames.currentPos().at < seenTo)
        await parts.commands.perform({ type: 'seek', to: posAtEndOfInstant(seenTo) })
      const found = run.reportIfError(
        await client.request({ kind: 'find-request', at: frames.currentPos(), request }),
      )
      if (!found.ok || found.value === null) return
      const to = chooseContact(null, store.getState().moment?.world)
      if (to === undefined) return notices.showError({ why: 'nobody-runs' })
      await act({ ...found.value, ...sentByUser(found.value.client), to: [to] })
    },
    runLine: runLines,
    undo: async () => {
      const { run: shown, kept } = store.getState()
      if (!shown.undoable && kept.whatIf !== undefined)
        await parts.commands.perform({ type: 'returnToRun', run: kept.whatIf.original })
      else run.reportIfError(await run.request({ kind: 'undo', at: frames.currentPos(), input: null }))
    },
    redo: async () => void run.reportIfError(await run.request({ kind: 'redo' })),
    load: async ({ recording, at, options, script }): Promise<CommandOutcome> => {
      if (script === undefined) return run.load(recording, at, options).then(() => ({}))
      const played = run.reportIfError(await playScript(recording, script))
      if (!played.ok) return {}
      await run.load(played.value.recording, played.value.end, options)
      return { scriptLines: played.value.results }
    },
    restart: async () => {
      const { status, run: shown } = store.getState()
      const died = status.kind === 'halted' ? status.recording : null
      const isUnchanged = died === null || deepEqual(died, shown.recording)
      await run.open(
        died ?? shown.recording ?? first.recording,
        shown.recording === null ? first.at : frames.currentPos(),
        {
          undo: shown.userActions,
          progress: 'shown',
          ...(isUnchanged && hasActions(shown) && { branches: shown.branches }),
        },
      )
      if (store.getState().status.kind === 'ready') modes.send({ type: 'RESTART' })
    },
  } satisfies Partial<CommandHandlers>
}

/** Returns the output of a line that could not be run. */
export function toFailedOutput(error: UserError): LineOutput {
  return { stdout: '', stderr: formatUserError(error), exit: 2 }
}

/**
 * Converts the client form into an input for the chosen member, else the leader, else any running member. Fails if the
 * key is empty or no member is running.
 */
function formToInput(
  form: ClientFormFields,
  client: Name,
  world: World | undefined,
): Result<Input, UserError> {
  if (form.key === '') return err({ why: 'no-key' })
  const to = getFormTarget(form, world) ?? chooseContact(null, world)
  if (to === undefined) return err({ why: 'nobody-runs' })
  return ok({ kind: 'client', ...sentByUser(client), request: requestOf(form), to: [to] })
}

function requestOf({ verb, key, value }: ClientFormFields): KeyRequest {
  switch (verb) {
    case 'put':
      return { verb, key, value }
    case 'get':
      return { verb, key, serializable: false }
    case 'del':
      return { verb, key }
  }
}

/**
 * Returns `at`, or the next microsecond if a put would share its instant with the latest one, as it does on a paused page.
 * Playback takes simultaneous puts for a planned burst, which has no captions (docs/pacing.md).
 */
function separatePuts(at: Pos, [next]: readonly Input[], { run }: AppState): Pos {
  const last = run.recording?.inputs.at(-1)
  const arePuts = [last?.input, next].every(
    (input) => input?.kind === 'client' && input.request.verb === 'put',
  )
  return arePuts && last?.pos.at === at.at ? posAtEndOfInstant(at.at + 1) : at
}

type LineToRun = Omit<Command<'runLine'>, 'type'>

/** Joins the outputs of several commands. As in a shell, the exit code is that of the last. */
function joinOutputs(outputs: readonly LineOutput[]): LineOutput {
  const join = (stream: 'stdout' | 'stderr'): string => outputs.map((output) => output[stream]).join('')
  return { stdout: join('stdout'), stderr: join('stderr'), exit: outputs.at(-1)?.exit ?? 0 }
}
