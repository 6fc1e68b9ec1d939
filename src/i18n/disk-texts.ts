import { defineTexts } from './texts.ts'
import { texts } from './en/disk.ts'

export const diskTexts = defineTexts(texts, (lang) => import(`./${lang}/disk.ts`))
