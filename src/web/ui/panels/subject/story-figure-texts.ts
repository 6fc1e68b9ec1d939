import { storyFigure as en } from './en.ts'
import { storyFigure as zh } from './zh.ts'

export const storyFigureTexts = { en, zh }
