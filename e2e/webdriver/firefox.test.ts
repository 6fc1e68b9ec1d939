import { FIREFOX } from './browsers.ts'
import { declareSiteTests } from './site-suite.ts'

declareSiteTests(FIREFOX)
