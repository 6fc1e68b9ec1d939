/** Properties of a panel that are needed before its chunk has loaded. */
interface PanelInfo {
  /** Whether an embed may show the panel, as in `embed=stage+keys`. */
  readonly isEmbeddable: boolean
}

/**
 * All panels, in tab order. The keys are also URL values (`panel=keys`). Adding one makes the compiler require its
 * component and its tab label in each language (`i18n/<lang>/panels.ts`).
 */
const PANELS = {
  /** The page's own tool: an editor or an assignment. The playground has none. */
  task: { isEmbeddable: false },
  members: { isEmbeddable: true },
  disk: { isEmbeddable: true },
  keys: { isEmbeddable: true },
  console: { isEmbeddable: true },
} as const satisfies Readonly<Record<string, PanelInfo>>

export type PanelId = keyof typeof PANELS

export type EmbeddablePanelId = {
  [Id in PanelId]: (typeof PANELS)[Id]['isEmbeddable'] extends true ? Id : never
}[PanelId]

/** The panel that Details opens on. */
export const DEFAULT_PANEL: PanelId = 'members'

export const PANEL_IDS = Object.keys(PANELS) as readonly PanelId[]

export const EMBEDDABLE_PANEL_IDS = PANEL_IDS.filter((id): id is EmbeddablePanelId => PANELS[id].isEmbeddable)
