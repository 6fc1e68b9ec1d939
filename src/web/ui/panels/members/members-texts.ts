import { members as en } from './en.ts'
import { members as zh } from './zh.ts'

export const membersTexts = { en, zh }
