import type { AreaTexts } from '../../i18n/catalogue.ts'
import { lectureHall as en } from '../../i18n/en/lecture-hall.ts'
import { lectureHall as zh } from '../../i18n/zh/lecture-hall.ts'

export const ROOM: AreaTexts<typeof en> = { en, zh }
