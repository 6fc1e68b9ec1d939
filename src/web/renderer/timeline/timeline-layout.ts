/** Geometry of the timeline's parts, with vertical positions in pixels from its top. */
export interface TimelineLayout {
  /** Width in pixels of the member name column on the left. */
  readonly left: number
  readonly right: number
  readonly speed: TimelineBand | null
  readonly markers: TimelineBand
  readonly lanes: TimelineLaneLayout
  readonly ticks: TimelineBand | null
  readonly detail: {
    readonly top: number
    readonly lanes: TimelineLaneLayout
    readonly ticks: TimelineBand
    readonly bottom: number
  } | null
}

interface TimelineBand {
  readonly top: number
  readonly height: number
}

export interface TimelineLaneLayout {
  readonly top: number
  readonly pitch: number
  /** Number of lanes, which is 1 when all members share one. */
  readonly count: number
  /** Font size of the member names, or 0 if they do not fit. */
  readonly nameSize: number
  readonly collapsed: boolean
}

/**
 * Lays out the timeline. From a height of 180 px it adds the detail strip below the overview; under 52 px all members
 * share one lane.
 */
export function layoutTimeline(
  width: number,
  height: number,
  members: number,
  clients: number,
): TimelineLayout {
  const narrow = width < 520
  const unfolded = height >= 180 && !narrow
  const collapsed = height < 52
  const left = narrow ? 16 : 52
  const speed: TimelineBand | null = height >= 120 ? { top: 8, height: 15 } : null
  const markers: TimelineBand = { top: (speed === null ? 4 : 27) + 0, height: collapsed ? 12 : 16 }
  const lanesTop = markers.top + markers.height + 3
  const hasTicks = height >= 90
  const room = unfolded ? Math.max(members * 5, 40) : height - lanesTop - (hasTicks ? 22 : 6)
  const pitch = collapsed ? Math.max(6, room) : Math.max(4, Math.min(18, room / members))
  const lanes: TimelineLaneLayout = {
    top: lanesTop,
    pitch,
    count: collapsed ? 1 : members,
    nameSize: narrow ? 0 : nameSize(pitch),
    collapsed,
  }
  const bottom = lanesTop + pitch * lanes.count
  const lanesEnd = bottom
  const ticks: TimelineBand | null = hasTicks ? { top: lanesEnd + 2, height: 16 } : null
  return {
    left,
    right: narrow ? 16 : 24,
    speed,
    markers,
    lanes,
    ticks,
    detail: unfolded ? detailOf() : null,
  }

  function detailOf(): TimelineLayout['detail'] {
    const top = lanesEnd + 24
    const tickTop = height - 20
    const count = members + (clients > 0 && (tickTop - top) / (members + clients) >= 13 ? clients : 0)
    const rowPitch = Math.min(26, (tickTop - top - 6) / count)
    return {
      top,
      lanes: { top: top + 4, pitch: rowPitch, count, nameSize: nameSize(rowPitch), collapsed: false },
      ticks: { top: tickTop, height: 16 },
      bottom: tickTop,
    }
  }
}

/** Returns a font size at which the names of adjacent lanes do not touch, or 0 if that would be under 11 px. */
function nameSize(pitch: number): number {
  return pitch < 12 ? 0 : Math.min(14, pitch * 0.92)
}

export function laneCenterY(lanes: TimelineLaneLayout, lane: number): number {
  return lanes.top + (lanes.collapsed ? 0.5 : lane + 0.5) * lanes.pitch
}
