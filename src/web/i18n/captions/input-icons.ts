import type { SimInputKind } from '../../../model/input/input.ts'

const START_ICON = 'M0 5V-4M-3.5-1L0-5L3.5-1'
const LINK_ICON = 'M-5 0H5'
const DELAY_ICON = 'M0-4.5A4.5 4.5 0 1 1-.1-4.5M0-2.5V0H2'
const DROP_ICON = 'M0-5V4M-3.5 1L0 5L3.5 1'
const WAVE_ICON = 'M-5 3L-2-3L1 3L4-3'
const DISK_ICON = 'M-4-3H4V3H-4Z'
const DAMAGE_ICON = `${DISK_ICON}M-1.5-1.5L1.5 1.5`

/** Timeline icon of each kind of input: an SVG path within six units of the origin. */
export const TIMELINE_ACTION_ICONS: Readonly<Record<SimInputKind, string>> = {
  crash: 'M-4-4L4 4M4-4L-4 4',
  restart: START_ICON,
  start: START_ICON,
  launch: START_ICON,
  stop: 'M-4-4H4V4H-4Z',
  upgrade: START_ICON,
  clock: 'M0-4.5A4.5 4.5 0 1 1-.1-4.5M0-2.5V0H2',
  pause: 'M-2.2-4V4M2.2-4V4',
  resume: 'M-3-4V4L4 0Z',
  campaign: 'M1.5-5.5L-3 1H0L-1.5 5.5L3-1H0Z',
  'long-timers': 'M-3.5-5H3.5L-3.5 5H3.5Z',
  transfer: 'M-5 0H4M1-3L4.5 0L1 3',
  reconfigure: 'M-5-2H3M0-5L3.5-2L0 1M5 3H-3M0 0L-3.5 3L0 6',
  'leave-joint': 'M-5 0H5M2-3L5 0L2 3',
  partition: 'M-3-6H3V6H-3ZM-3 6L3-6',
  heal: LINK_ICON,
  cut: 'M-6 0H-2M2 0H6M-2-4L2 4',
  'restore-link': LINK_ICON,
  drop: DROP_ICON,
  'drop-next': DROP_ICON,
  duplicate: 'M-5-3H2M-2 3H5',
  'duplicate-next': 'M-5-3H2M-2 3H5',
  delay: DELAY_ICON,
  'delay-next': DELAY_ICON,
  loss: WAVE_ICON,
  latency: WAVE_ICON,
  jitter: WAVE_ICON,
  'slow-disk': `${DISK_ICON}M-1 0H1`,
  'torn-write': `${DISK_ICON}M-2 3L0-3L2 3`,
  'fsync-lies': `${DISK_ICON}M-2 0L0 2L3-2`,
  'disk-full': `${DISK_ICON}M-4 0H4`,
  limit: 'M-4-2H4M-4 2H4M-1-4V0M2 0V4',
  'flip-byte': DAMAGE_ICON,
  'bit-rot': DAMAGE_ICON,
  wipe: `${DISK_ICON}M-4-3L4 3M4-3L-4 3`,
  'copy-dir': 'M-4-2H2V4H-4ZM-1-2V-5H5V1H2',
  'restore-dir': `${DISK_ICON}M0 2V-1.5M-1.5 0L0-1.5L1.5 0`,
  client: 'M-3-3H1L4 0V3H-3Z',
  traffic: 'M-4-3L-1 0L-4 3M1-3L4 0L1 3',
  stall: 'M-2-4V4M2-4V4',
  interrupt: 'M-4-4L4 4M4-4L-4 4',
  'restore-files': 'M-3-4H1L3-2V4H-3Z',
  'write-db': 'M-3-4H1L3-2V4H-3ZM-1 1H1',
}
