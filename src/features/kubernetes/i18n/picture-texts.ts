import { defineTexts } from '../../../i18n/texts.ts'
import { texts } from './en/picture.ts'

export const kubernetesTexts = defineTexts(texts, (lang) => import(`./${lang}/picture.ts`))
