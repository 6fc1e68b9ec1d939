import { defineTexts } from './texts.ts'
import { texts } from './en/wal-records.ts'

export const walRecordTexts = defineTexts(texts, (lang) => import(`./${lang}/wal-records.ts`))
