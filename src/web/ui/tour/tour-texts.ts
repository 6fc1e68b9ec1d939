import type { BilingualCatalog } from '../../i18n/catalog.ts'
import { tourTexts as en, tourCaptions as enSaid } from '../../i18n/en/tour.ts'
import { tourTexts as zh, tourCaptions as zhSaid } from '../../i18n/zh/tour.ts'

export const TOUR_CAPTIONS: BilingualCatalog<typeof enSaid> = { en: enSaid, zh: zhSaid }
export const TOUR_TEXTS: BilingualCatalog<typeof en> = { en, zh }
export type TourCaptionKey = keyof typeof enSaid
