import { WEBKIT } from './browsers.ts'
import { declareSiteTests } from './site-suite.ts'

declareSiteTests(WEBKIT)
