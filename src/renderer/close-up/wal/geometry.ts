import { max } from 'd3'

import type { WalSegmentView, WalView } from '../../../model/frames/storage.ts'
import { clamp, type Box } from '../../graphics/geometry.ts'
import type { CloseUpSpace } from '../../layout/close-up-layout.ts'
import type { Emphasis, FeaturedPart } from '../../../model/frames/emphasis.ts'

/** The three bands of the WAL close-up, in stage pixels, and its font sizes. */
export interface WalGeometry {
  readonly isNarrow: boolean
  /** Whether this is a bare close-up. It has a larger scale, so that each entry can say what it holds. */
  readonly isBare: boolean
  /**
   * Whether this is a spotlight on the snapshot or the purge. It says only which entries a restart needs, and leaves out
   * what they hold, the other records and the segments' statuses.
   */
  readonly isTerse: boolean
  /** Closed segments that end before this entry are only counted. */
  readonly firstIndex: number
  /** Whether to draw the purge's timer and bracket, and the db and the snapshot file. A spotlight or a bare close-up has only those that it features. */
  readonly hasPurge: boolean
  readonly hasFiles: boolean
  /** Whether the heading counts the entries toward the next snapshot, in place of the size limit. */
  readonly hasCounter: boolean
  /** Whether the purge's timer is in the heading, for lack of room in the footer. */
  readonly hasTimerInHeading: boolean
  /** Whether to draw the size limit. */
  readonly hasLimit: boolean
  /** Whether there is a line below the open segment for its latest term and vote. */
  readonly hasVoteLabel: boolean
  /** Whether the segments' names have all their zeros. */
  readonly hasFullNames: boolean
  /** Whether to point out the bytes beyond the limit. */
  readonly hasOvershoot: boolean
  /** Whether only the open segment and one that has just been closed get a row. */
  readonly isTailOnly: boolean
  /** The key to the records and the limit's label, or the Raft log while the member is down or restarting. */
  readonly heading: Box
  /** The segments. Byte 0 is at its left edge. The purge's bracket is to its right. */
  readonly rows: Box
  /** The purge's timer, the db and the snapshot file. */
  readonly footer: Box
  /** The room of a featured db or purge, to the right of the rows. Null if it has to share the footer. */
  readonly aside: Box | null
  readonly font: {
    readonly small: number
    readonly label: number
    readonly name: number
    readonly title: number
  }
}

/** The width in pixels to the right of the segments, for the bracket and its label. */
const GUTTER = { wide: 116, terse: 96, narrow: 14 }
/** A terse picture has so few words that it keeps its aside down to this width in pixels. */
const MIN_TERSE_WIDTH = 540
/** A lower area, in pixels, gets thinner bands and smaller text. */
const MIN_ROOMY_HEIGHT = 380
const MIN_VOTE_LABEL_HEIGHT = 300
/** The height in pixels of an empty footer, and of one that holds the featured db or bin. */
const [EMPTY_FOOTER_HEIGHT, FEATURED_FOOTER_HEIGHT] = [8, 88]
/** The width of the aside: its share of the area, and its bounds in pixels. */
const ASIDE = { share: 0.24, min: 150, max: 300 }

export function measureWal(space: CloseUpSpace, emphasis: Emphasis, firstIndex = 0): WalGeometry {
  const { area, minFontSize } = space
  const { mode, parts } = emphasis
  const isBare = emphasis.isBare === true
  const showsAll = mode !== 'spotlight' && !isBare
  const shows = (part: FeaturedPart): boolean => showsAll || parts.includes(part)
  const isSmall = space.isNarrow || area.height < MIN_ROOMY_HEIGHT
  const [hasPurge, hasFiles] = [shows('purge'), shows('snapshot')]
  // The counter and the purge's timer would share the heading.
  const hasCounter = parts.includes('snapshot') && !parts.includes('purge')
  const isTerse = mode === 'spotlight' && (hasPurge || hasFiles)
  const isNarrow = space.isNarrow && !(isTerse && area.width >= MIN_TERSE_WIDTH)
  const hasTimerInHeading = isNarrow && !isTerse
  const hasLimit = !hasCounter && !isTerse && (!isBare || shows('open-segment'))
  const asideWidth =
    !isNarrow && (isTerse || hasCounter) ? clamp(ASIDE.share * area.width, ASIDE.min, ASIDE.max) : 0
  const hasHeading = hasLimit || hasCounter || hasTimerInHeading
  const [headingHeight, filesHeight] = [hasHeading ? (isSmall ? 30 : 36) : 0, isSmall ? 36 : 50]
  const hasFooter = asideWidth === 0 && (hasFiles || isTerse || (isBare && hasPurge && !isNarrow))
  const footerHeight = hasFooter
    ? hasCounter || isTerse
      ? FEATURED_FOOTER_HEIGHT
      : filesHeight
    : EMPTY_FOOTER_HEIGHT
  const hasVoteLabel = showsAll && area.height >= MIN_VOTE_LABEL_HEIGHT
  const label = Math.max(minFontSize, isSmall ? 12 : 15)
  return {
    isNarrow,
    isBare,
    isTerse,
    firstIndex,
    hasPurge,
    hasFiles,
    hasCounter,
    hasTimerInHeading,
    hasLimit,
    hasVoteLabel,
    hasFullNames: isBare ? hasLimit : !isNarrow && !isTerse,
    hasOvershoot: shows('open-segment') && !isBare,
    isTailOnly: parts.includes('open-segment') && !isBare,
    heading: { ...area, height: headingHeight },
    rows: {
      x: area.x,
      y: area.y + headingHeight,
      width:
        area.width -
        asideWidth -
        GUTTER[isNarrow || isBare || !hasPurge ? 'narrow' : isTerse ? 'terse' : 'wide'],
      height: area.height - headingHeight - footerHeight - (hasVoteLabel ? label + 4 : 0),
    },
    footer: { ...area, y: area.y + area.height - footerHeight, height: footerHeight },
    aside:
      asideWidth === 0
        ? null
        : {
            x: area.x + area.width - asideWidth,
            y: area.y + headingHeight,
            width: asideWidth,
            height: area.height - headingHeight,
          },
    // The characters of a name are a whole number of pixels wide, so that hinting cannot shift its parts.
    font: { small: minFontSize, label, name: label > 13 ? 15 : 40 / 3, title: isSmall ? 16 : 20 },
  }
}

/** The numbers of bytes that the width of the rows may stand for. Few and far apart, so that the scale rarely changes. */
const SPANS = [1280, 1440, 1920, 2560, 3840, 5120]
/** The span of a bare close-up whose segments fit into it. */
const BARE_SPAN = 540
/** The bytes by which a segment of small records usually overshoots the limit. */
const USUAL_OVERSHOOT = 240
/** A window shows at least this many of its largest recent record. */
const MIN_RECORDS_IN_WINDOW = 4
/** The share of a window that records may fill before it scrolls, and the share by which it then scrolls. */
const [WINDOW_FILL, WINDOW_STEP] = [0.7, 0.35]

/** How bytes map to the width of the rows. */
export interface ByteScale {
  /** The number of bytes that the width stands for. */
  readonly span: number
  /** Whether the limit is too large to draw, as at etcd's real 64 MB. Each row is then a window on its segment's last bytes. */
  readonly isWindowed: boolean
}

export function pickByteScale({ segments, segmentBytes }: WalView, { isBare }: WalGeometry): ByteScale {
  const longest = max(segments, ({ bytes }) => bytes) ?? 0
  if (isBare && Math.max(segmentBytes, longest) <= BARE_SPAN) return { span: BARE_SPAN, isWindowed: false }
  const needed = Math.max(segmentBytes + USUAL_OVERSHOOT, longest)
  const span = SPANS.find((one) => one >= needed)
  if (span !== undefined) return { span, isWindowed: false }
  const entries = segments.flatMap(({ records }) => records.filter(({ type }) => type === 'entry'))
  const wanted = MIN_RECORDS_IN_WINDOW * (max(entries.slice(-8), ({ bytes }) => bytes) ?? 0)
  const roundUp = (bytes: number): number => 1280 * 2 ** Math.max(0, Math.ceil(Math.log2(bytes / 1280)))
  // A few large records fill the limit, so they are still wide enough on a scale that includes it.
  return segmentBytes <= 8 * wanted && needed <= 16 * wanted
    ? { span: roundUp(needed), isWindowed: false }
    : { span: roundUp(wanted), isWindowed: true }
}

/** Returns the offset in a segment that is at the left edge of its row. */
export function windowOrigin({ bytes }: WalSegmentView, { span, isWindowed }: ByteScale): number {
  const step = WINDOW_STEP * span
  return isWindowed ? step * Math.max(0, Math.ceil((bytes - WINDOW_FILL * span) / step)) : 0
}

/** Returns the position of the limit line, as a share of the rows' width. A limit that is too large to draw is at the end. */
export function limitShare({ segmentBytes }: WalView, { span, isWindowed }: ByteScale): number {
  return isWindowed ? 1 : segmentBytes / span
}
