import { useCallback, useEffect } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { SimMicros } from '../../../../model/position.ts'
import type { PanelQueryResult } from '../use-panel-query.ts'
import { ok, err, type Result } from '../../../../base/result.ts'
import type { Recording } from '../../../../model/recording/recording.ts'
import { applyKeyValueSetting, validateClusterConfig } from '../../../../model/recording/settings.ts'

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
      const restarted = recordingFromSetLines(text, session.recording())
      if (restarted !== null) {
        if (session.store.getState().run.isLive) return session.showError({ why: 'live-run' })
        if (!restarted.ok) return session.showNotice('error', restarted.error)
        const message = t('newCluster', { setting: text.replace(/^[ \t]*set\s+/gm, '').trim() })
        return void session.startRun(restarted.value).then(() => session.showNotice('info', message))
      }
      void session.runLine(text, true, true).then(({ stderr }) => {
        if (stderr !== '') session.showNotice('error', stderr)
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
  return line.text.trimStart().startsWith('wait ')
    ? line.startedAt.at - NORMAL_SPEED_MICROS
    : line.startedAt.at
}

/** Matches the settings that can change while the cluster is running. */
const LIVE_SETTING_PATTERN = /^(lossPermille|jitterMs|fsyncMs|latencyMs)=/

/**
 * Builds a fresh recording from `set` lines typed in the console. Returns null if the input needs no restart, and an
 * error if a setting is invalid.
 */
export function recordingFromSetLines(
  typed: string,
  { version, seed, config }: Recording,
): Result<Recording> | null {
  const lines = typed.trim().split('\n')
  const assignments = lines.flatMap((line) => /^\s*set\s+(\S+)\s*$/.exec(line)?.[1] ?? [])
  if (assignments.length < lines.length || assignments.every((one) => LIVE_SETTING_PATTERN.test(one)))
    return null
  let recording: Recording = { version, seed, config, inputs: [] }
  for (const assignment of assignments) {
    const [, newSeed] = /^seed=(\d{1,15})$/.exec(assignment) ?? []
    const next =
      newSeed === undefined ? applyKeyValueSetting(recording.config, assignment) : ok(recording.config)
    if (!next.ok) return next
    recording = { ...recording, seed: Number(newSeed ?? recording.seed), config: next.value }
  }
  const error = validateClusterConfig(recording.config)
  return error === null ? ok(recording) : err(error)
}
