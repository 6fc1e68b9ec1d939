import { defineTexts } from './texts.ts'
import { texts } from './en/open-files.ts'

export const openFilesTexts = defineTexts(texts, (lang) => import(`./${lang}/open-files.ts`))
