import { createServer } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'

import { reserveTestPorts } from '../../tests/support/ports.ts'
import { err } from '../base/result.ts'
import { checkPortsFree, listenOnLoopback, reservePorts } from './loopback.ts'

/** On Linux. It is higher on macOS and Windows. */
const FIRST_EPHEMERAL_PORT = 32_768

test('reserved ports go to no other caller and to no ephemeral socket, although nothing listens on them', async () => {
  // Both searches begin at the same block.
  const random = vi.spyOn(Math, 'random').mockReturnValue(0.999)
  onTestFinished(() => random.mockRestore())
  const ports = [...(await reserveTestPorts(2)), ...(await reserveTestPorts(2))]
  expect(new Set(ports).size).toBe(4)
  expect(Math.max(...ports)).toBeLessThan(FIRST_EPHEMERAL_PORT)
})

test('a reserved port can be used, and is then reported as busy', async () => {
  const [first = 0] = await reserveTestPorts(3)
  const server = createServer()
  onTestFinished(() => void server.close())
  expect((await listenOnLoopback(server, first + 1)).ok).toBe(true)
  expect(await checkPortsFree(first, 3)).toEqual(err(`port ${first + 1} is in use`))
})

test('a reservation never reaches into the next block', async () => {
  expect(await reservePorts(32)).toEqual(err('no 32 consecutive ports are free'))
})
