import { afterAll } from 'vitest'

import { killChildProcesses } from './child-processes.mjs'

afterAll(killChildProcesses)
