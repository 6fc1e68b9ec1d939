import type { ShownBeside } from '../../../model/story/shown.ts'
import type { ViewState } from './app-state.ts'

type Beside = Pick<ViewState, 'lens' | 'pages' | 'serverLog' | 'selection' | 'subject'>

const LENSES: Readonly<Record<string, ViewState['lens']>> = {
  keys: 'keys',
  rows: 'keys',
  index: 'keys',
  numbers: 'keys',
  life: 'keys',
  leases: 'keys',
  pages: 'keys',
  tree: 'keys',
  disks: 'disk',
  disk: 'disk',
  members: 'members',
  releases: 'members',
  logs: 'members',
  console: 'console',
  runs: 'guide',
}

/** The view in which a story's `show` stands beside the picture. The log stands for what has no lens of its own. */
export function viewBeside({ what, of }: ShownBeside): Beside {
  return {
    lens: LENSES[what] ?? 'log',
    pages: what === 'pages' || what === 'tree',
    serverLog: what === 'logs' ? { member: of[0] ?? null } : null,
    selection: what === 'life' && of[0] !== undefined ? { kind: 'key', key: of[0] } : null,
    subject: true,
  }
}
