/** Properties of a panel that are needed before its chunk has loaded. */
interface PanelInfo {
  /** Whether an embed may show the panel, as in `embed=stage+keys`. */
  readonly isEmbeddable: boolean
  /** Whether the panel takes all the width that the stage can spare. Wide panels have their own stored width. */
  readonly isWide: boolean
}

/**
 * All panels, in tab order. The keys are also URL values (`panel=keys`). Adding one makes the compiler require its
 * component and its tab label in each language (`i18n/<lang>/panels.ts`).
 */
const PANELS = {
  guide: { isEmbeddable: false, isWide: false },
  log: { isEmbeddable: true, isWide: false },
  disk: { isEmbeddable: true, isWide: true },
  keys: { isEmbeddable: true, isWide: true },
  members: { isEmbeddable: true, isWide: true },
  console: { isEmbeddable: true, isWide: false },
  metrics: { isEmbeddable: false, isWide: true },
  inspect: { isEmbeddable: false, isWide: true },
} as const satisfies Readonly<Record<string, PanelInfo>>

export type PanelId = keyof typeof PANELS

export type EmbeddablePanelId = {
  [Id in PanelId]: (typeof PANELS)[Id]['isEmbeddable'] extends true ? Id : never
}[PanelId]

export const PANEL_IDS = Object.keys(PANELS) as readonly PanelId[]

export const EMBEDDABLE_PANEL_IDS = PANEL_IDS.filter((id): id is EmbeddablePanelId => PANELS[id].isEmbeddable)

export function isWidePanel(id: PanelId): boolean {
  return PANELS[id].isWide
}
