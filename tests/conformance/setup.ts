import { afterAll } from 'vitest'

import { killChildren } from './child-processes.mjs'

afterAll(killChildren)
