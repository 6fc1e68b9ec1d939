import { storyFigure as en } from '../../../i18n/en/story-figure.ts'
import { storyFigure as zh } from '../../../i18n/zh/story-figure.ts'

export const storyFigureTexts = { en, zh }
