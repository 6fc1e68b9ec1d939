import { useCallback, useEffect } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { SimMicros } from '../../../../model/position.ts'
import type { PanelQueryResult } from '../use-panel-query.ts'
import { ok, err, type Result } from '../../../../base/result.ts'
import type { Recording } from '../../../../model/recording/recording.ts'
import { validateClusterConfig } from '../../../../model/recording/settings.ts'
import { splitLabCommands, splitLabLine } from '../../../../story/script/lab-commands.ts'
import { parseLabScriptHeader } from '../../../../story/script/script-header.ts'
import { validateCommands } from '../../../../story/script/terminal-line.ts'

/**
 * Simulated time for which a command plays at normal auto speed, so that a put can be watched. After that, playback
 * speeds up.
 */
const NORMAL_SPEED_MICROS: SimMicros = 300_000
/** Speed multiplier for auto speed while a slow command is pending. Idle time then plays at 2×. */
const PENDING_SPEED_FACTOR = 20

/**
 * Returns a function that submits console input at the playhead, in order: each input starts where the previous one
 * left the playhead.
 *
 * A paused run plays until all commands finish and then pauses again. Streaming commands such as `watch` keep it
 * playing.
 */
export function useSubmitConsoleInput(
  response: PanelQueryResult<{ readonly about: 'console' }> | string | null,
): (text: string) => void {
  const t = useT('consolePanel')
  const session = useSession()

  useEffect(() => {
    if (response === null || typeof response === 'string') return
    const { run } = session.store.getState()
    // A response from an earlier epoch does not include the new command, and none includes a line that waits its turn.
    const isCurrent = response.epoch === run.epoch && session.commands.getSnapshot().matches('idle')
    const isWaiting = run.userActions.some(({ tasks }) =>
      tasks?.some((task) => 'line' in task && task.pos.at >= response.at.at),
    )
    const haveEnded = response.view.console.lines.every(({ state }) => state === 'ended' || state === 'reads')
    if (
      isCurrent &&
      !isWaiting &&
      haveEnded &&
      session.modes.getSnapshot().context.playsOnlyFor === 'console'
    )
      session.pause()
  }, [response, session])

  const pendingSince = oldestPendingStart(response)
  const isSlowPending = useApp(
    ({ moment }) => pendingSince !== null && (moment?.pos.at ?? 0) - pendingSince >= NORMAL_SPEED_MICROS,
  )
  useEffect(() => {
    if (!isSlowPending) return
    session.hurry(PENDING_SPEED_FACTOR)
    return () => session.hurry(1)
  }, [isSlowPending, session])

  return useCallback(
    (text: string) => {
      const submit = (lines: string): void =>
        void session.runLine(lines, true, true).then(({ stderr }) => {
          if (stderr !== '') session.showNotice('error', stderr)
        })
      const restart = parseClusterRestart(text, session.recording())
      if (restart === null) return submit(text)
      if (session.store.getState().run.isLive) return session.showError({ why: 'live-run' })
      if (!restart.ok) return session.showNotice('error', restart.error)
      const { recording, settings, rest } = restart.value
      void session.startRun(recording).then(() => {
        session.showNotice('info', t('newCluster', { setting: settings }))
        if (rest.trim() !== '') submit(rest)
      })
    },
    [session, t],
  )
}

/**
 * Returns the start time of the oldest pending command, or null. A `wait` is backdated, so that playback speeds up
 * immediately.
 */
function oldestPendingStart(
  response: PanelQueryResult<{ readonly about: 'console' }> | string | null,
): SimMicros | null {
  if (response === null || typeof response === 'string') return null
  const line = response.view.console.lines.find(({ state }) => state === 'waits')
  if (line?.startedAt == null) return null
  return splitLabLine(line.text).command.startsWith('wait ')
    ? line.startedAt.at - NORMAL_SPEED_MICROS
    : line.startedAt.at
}

/** Matches the settings that can change while the cluster is running. */
const LIVE_SETTING_PATTERN = /^(lossPermille|jitterMs|fsyncMs|latencyMs)=/

interface ClusterRestart {
  readonly recording: Recording
  /** The leading `set` lines, without their verb. */
  readonly settings: string
  /** The lines to run on the new cluster. */
  readonly rest: string
}

/**
 * Builds a fresh recording from the `set` lines with which console input begins. Returns null if they need no restart,
 * and an error if a setting is invalid or a later command cannot be parsed.
 */
export function parseClusterRestart(typed: string, current: Recording): Result<ClusterRestart> | null {
  const header = parseLabScriptHeader(typed, current.config)
  if (!header.ok) return header
  const { config, seed, lines: count } = header.value
  const commands = splitLabCommands(typed)
  const settings = commands
    .filter(({ lineNumber }) => lineNumber <= count)
    .map(({ text }) => splitLabLine(text).command)
    .flatMap((line) => (line.startsWith('set') ? line.slice('set'.length).trim() : []))
  if (settings.every((one) => LIVE_SETTING_PATTERN.test(one))) return null
  const error = validateClusterConfig(config) ?? validateCommands(commands, true)
  if (error !== null) return err(error)
  const recording = { version: current.version, seed: seed ?? current.seed, config, inputs: [] }
  return ok({ recording, settings: settings.join('\n'), rest: typed.split('\n').slice(count).join('\n') })
}
