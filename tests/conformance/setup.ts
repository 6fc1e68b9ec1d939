import { afterAll } from 'vitest'

import { killChildren } from './children.mjs'

afterAll(killChildren)
