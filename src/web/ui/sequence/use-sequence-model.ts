import { useEffect, useMemo, useState } from 'react'

import { posAtEndOfInstant, instantOf } from '../../../model/position.ts'
import { MAX_SEQUENCE_FLIGHTS, type SequenceData, type TimeStretch } from '../../../model/panels/sequence.ts'
import { useSequenceTexts } from './sequence-texts.ts'
import {
  buildSequenceModel,
  mergeSequenceData,
  type SequenceModel,
} from '../../../renderer/sequence/sequence-model.ts'
import { useApp, useSession } from '../../session/session-context.tsx'

/** How far beyond the playhead messages are loaded, in simulated microseconds. More are loaded when half is left. */
const LOOK_AHEAD = 1_000_000

/**
 * Loads the run's messages up to a little beyond the playhead, and keeps up with it. With `fit`, it loads that stretch
 * at once, and nothing earlier. Null until the first response.
 */
export function useSequenceModel(hasHeartbeats: boolean, fit: TimeStretch | null): SequenceModel | null {
  const [from, to] = [fit?.from ?? 0, fit?.to ?? 0]
  const t = useSequenceTexts()
  const session = useSession()
  const [data, setData] = useState<SequenceData | null>(null)
  useEffect(() => {
    let loaded: { readonly data: SequenceData; readonly epoch: number } | null = null
    let [isPending, isMounted] = [false, true]
    const load = async (): Promise<void> => {
      const { run } = session.store.getState()
      const at = session.playhead()
      const old = loaded?.epoch === run.epoch ? loaded.data : null
      if (isPending || !isMounted || (old !== null && old.to >= Math.min(run.maxMicros, at + LOOK_AHEAD / 2)))
        return
      isPending = true
      const until = posAtEndOfInstant(Math.min(Math.max(to, instantOf(at) + LOOK_AHEAD), run.maxMicros))
      const since = old === null ? from : old.to + 1
      const response = await session.queryPanel({ about: 'sequence', since, hasHeartbeats }, until)
      isPending = false
      if (!response.ok || !isMounted) return
      const { sequence } = response.value.view
      loaded = {
        epoch: run.epoch,
        data: old === null ? sequence : mergeSequenceData(old, sequence, MAX_SEQUENCE_FLIGHTS),
      }
      setData(loaded.data)
      if (session.store.getState().run !== run) void load()
    }
    void load()
    const unsubscribe = session.store.subscribe(() => void load())
    return () => {
      isMounted = false
      unsubscribe()
    }
  }, [session, hasHeartbeats, from, to])
  const [markers, config] = useApp(({ run }) => [run.markers, run.recording?.config] as const)
  return useMemo(
    () => (data === null || config === undefined ? null : buildSequenceModel(data, markers, config, t)),
    [data, markers, config, t],
  )
}
