import type { LazyTexts } from '../catalog.ts'
import * as clients from './clients.ts'
import * as search from './search.ts'
import * as staticPages from './static-pages.ts'

export const texts: LazyTexts = { ...clients, ...search, ...staticPages }
