import type { Catalogs } from '../../i18n/catalog.ts'
export type TourCaptionKey = keyof Catalogs['tourCaptions']
