import { members as en } from '../../../i18n/en/members.ts'
import { members as zh } from '../../../i18n/zh/members.ts'

export const membersTexts = { en, zh }
