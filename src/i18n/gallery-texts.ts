import { defineTexts } from './texts.ts'
import { texts } from './en/gallery.ts'

export const galleryTexts = defineTexts(texts, (lang) => import(`./${lang}/gallery.ts`))
