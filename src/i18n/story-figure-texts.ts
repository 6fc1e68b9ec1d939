import { defineTexts } from './texts.ts'
import { texts } from './en/story-figure.ts'

export const storyFigureTexts = defineTexts(texts, (lang) => import(`./${lang}/story-figure.ts`))
