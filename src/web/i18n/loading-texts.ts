import { loadingTexts as en } from './en/loading.ts'
import { loadingTexts as zh } from './zh/loading.ts'

export const LOADING_TEXTS = { en, zh }
