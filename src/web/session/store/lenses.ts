/** What the page must know of a lens before its script is loaded. */
interface LensFacts {
  /** A picture in somebody's page may be asked to show it: `embed=stage+keys`. */
  readonly embeds: boolean
  /** It lays much out side by side and gets what the stage can spare; the reader's width for such lenses is one of its own. */
  readonly spreads: boolean
}

/**
 * Every lens, in the order of the tabs. Its name here is its value in the address (`lens=keys`). A line more, and the
 * compiler asks for its body (`ui/lens/index.ts`) and for the tab's words in both languages (`i18n/en/lens.ts`, `zh`).
 */
const LENSES = {
  guide: { embeds: false, spreads: false },
  log: { embeds: true, spreads: false },
  disk: { embeds: true, spreads: true },
  keys: { embeds: true, spreads: true },
  members: { embeds: true, spreads: true },
  console: { embeds: true, spreads: false },
  metrics: { embeds: false, spreads: true },
  inspect: { embeds: false, spreads: true },
} as const satisfies Readonly<Record<string, LensFacts>>

export type LensId = keyof typeof LENSES

/** Lenses that an embed may show. */
export type EmbeddedLens = {
  [Id in LensId]: (typeof LENSES)[Id]['embeds'] extends true ? Id : never
}[LensId]

export const LENS_IDS = Object.keys(LENSES) as readonly LensId[]

export const EMBEDDED_LENSES = LENS_IDS.filter((id): id is EmbeddedLens => LENSES[id].embeds)

export function spreads(id: LensId): boolean {
  return LENSES[id].spreads
}
