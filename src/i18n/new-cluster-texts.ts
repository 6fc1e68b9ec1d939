import { defineTexts } from './texts.ts'
import { texts } from './en/new-cluster.ts'

export const newClusterTexts = defineTexts(texts, (lang) => import(`./${lang}/new-cluster.ts`))
