import { useMemo } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { START_POS, type SimMicros } from '../../../../model/position.ts'
import { findRecordingDivergence } from '../../../../model/recording/recording-divergence.ts'
import type { AbandonedRunBranch } from '../../../session/store/app-state.ts'
import type { TimelinePointMarker } from '../../../renderer/timeline/markers.ts'
import { formatClock } from '../clock-text.ts'
import { timelineMarkerLabel } from '../MarkerRow.tsx'

export interface AbandonedBranchSummary {
  readonly branch: AbandonedRunBranch
  /** Simulated time at which the branch diverges from the current run. */
  readonly from: SimMicros
  /** Summary of the branch's first action and last event, or of its unplayed inputs. Null if it has neither. */
  readonly description: string | null
  /** Full label, such as `old branch from 00:12.480: crash n3, seen to 00:14.000`. */
  readonly name: string
}

/** Returns the run's abandoned branches with their descriptions, newest first. */
export function useAbandonedBranches(): readonly AbandonedBranchSummary[] {
  const t = useT()
  const session = useSession()
  const branches = useApp(({ run }) => run.branches)
  const present = useApp(({ run }) => run.recording)
  return useMemo(() => {
    const joinLabels = ([first, last]: readonly string[]): string | null =>
      first === undefined || last === undefined ? (first ?? null) : t('branches.thenEnd', { first, last })
    const shown = branches.map((branch): AbandonedBranchSummary => {
      const from = (findRecordingDivergence(branch.recording, present ?? session.recording()) ?? START_POS).at
      const ahead = branch.recording.inputs.filter(
        ({ pos }) => pos.at >= from && pos.at > branch.seenTo,
      ).length
      const seen = joinLabels(abandonedBranchLabels(branch, from, (marker) => timelineMarkerLabel(marker, t)))
      const description = seen ?? (ahead > 0 ? t('branches.recorded', { n: ahead }) : null)
      const name = t('branches.name', {
        from: formatClock(from),
        to: formatClock(branch.seenTo),
        what: description,
      })
      return { branch, from, description, name }
    })
    return shown.reverse()
  }, [branches, present, session, t])
}

/** Returns the labels of a branch's first action after the fork and of its last marker. */
function abandonedBranchLabels(
  { markers }: Pick<AbandonedRunBranch, 'markers'>,
  from: SimMicros,
  text: (marker: TimelinePointMarker) => string,
): readonly string[] {
  const points = markers.filter(
    (marker): marker is TimelinePointMarker =>
      marker.at >= from && marker.kind !== 'lane' && marker.kind !== 'commit',
  )
  const first = points.find(({ kind }) => kind === 'action') ?? points[0]
  const last = points.at(-1)
  return [...new Set([first, last].flatMap((marker) => (marker === undefined ? [] : [text(marker)])))]
}
