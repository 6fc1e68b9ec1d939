import { expect, test } from 'vitest'
import { bcrypt, bcryptMatches } from './bcrypt.ts'

/** A hash of the password `rt`, produced by a real etcd 3.4.23 at its default cost. */
const REAL = '$2a$10$H8RxLYcB9npvSprKSkA8ledrfMXYcqu3NSb3l.45Oaz.mpdyJ.b2S'

test('a hash from a real etcd matches its password, and a malformed hash matches nothing', () => {
  expect([bcryptMatches('rt', REAL), bcryptMatches('rt', 'rt')]).toEqual([true, false])
})

test('reproduces known hashes for empty, short, non-ASCII and long passwords', () => {
  const salt = Uint8Array.from({ length: 16 }, (_, i) => i * 13 + 5)
  const hashes = ['', 'pw', 'пароль', 'x'.repeat(80)].map((password) => bcrypt(password, salt, 4))
  expect(hashes).toEqual([
    '$2a$04$/PGdJBjES0/rcmcSmY45w.Fxx39Fgw7LqRs/5G1eANf8sG7AKNH8O',
    '$2a$04$/PGdJBjES0/rcmcSmY45w.oyEx/iH09OC4Vdkb.NDIxuSAsGjHEvm',
    '$2a$04$/PGdJBjES0/rcmcSmY45w.pV.Q01L4OqIgg5PF1s1Wv3BtAypfZzy',
    '$2a$04$/PGdJBjES0/rcmcSmY45w.jSVftreFpQjGtS8gQpGQcxaw8bFEbZ6',
  ])
  for (const hash of hashes) expect(bcryptMatches('pw', hash)).toBe(hash === hashes[1])
})

test('hashes the bytes of a password that is not valid UTF-8', () => {
  const hash = bcrypt('é', new Uint8Array(16), 4)
  // These are the escaped bytes C3 and A9, which together encode é.
  expect([bcryptMatches('\udcc3\udca9', hash), bcryptMatches('\udcc3', hash)]).toEqual([true, false])
})

test('a hash that would take days to verify matches nothing', () => {
  expect(bcryptMatches('pw', bcrypt('pw', new Uint8Array(16), 4).replace('$04$', '$31$'))).toBe(false)
})
