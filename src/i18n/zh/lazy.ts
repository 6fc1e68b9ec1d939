import type { LazyTexts } from '../catalog.ts'
import * as staticPages from './static-pages.ts'

export const texts: LazyTexts = { ...staticPages }
