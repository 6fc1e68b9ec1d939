import { metrics as en } from './en.ts'
import { metrics as zh } from './zh.ts'

export const metricsTexts = { en, zh }
