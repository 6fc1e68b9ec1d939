import type { LanguagePack } from '../../i18n/language.ts'

export type TourCaptionKey = keyof LanguagePack['tourCaptions']
