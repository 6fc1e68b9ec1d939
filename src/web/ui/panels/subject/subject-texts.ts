import { subject as en } from './en.ts'
import { subject as zh } from './zh.ts'

export const subjectTexts = { en, zh }
