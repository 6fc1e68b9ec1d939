import { pluralize } from '../../../../web/i18n/en/phrases.ts'

/** Texts for the bug catalog, which shows the etcd releases affected by each bug. */
export const texts = {
  title: 'Which etcd bugs affect you?',
  yourEtcd: 'Your etcd',
  empty: (p: { of: number }) =>
    `Enter your version to see which of these ${p.of} bugs it has. “etcd --version” prints it.`,
  partial: 'Enter a full version, such as 3.5.17.',
  unknown: (p: { newest: readonly string[] }) =>
    `This page covers only the releases from 3.4.0 up to ${p.newest.join(', ')}.`,
  has: (p: { n: number; of: number; release: string }) =>
    p.n === 0 ? `${p.release} has none of these ${p.of}.` : `${p.release} has ${p.n} of these ${p.of}.`,
  upgradeTo: 'An upgrade to',
  fixes: (p: { n: number; of: number }) =>
    p.n === p.of
      ? `fixes ${pluralize(p.of, 'it', 'them all')}.`
      : p.n === 0
        ? `does not fix ${pluralize(p.of, 'it', 'any of them')}.`
        : `fixes ${p.n} of them, and ${pluralize(p.of - p.n, '1 remains', `${p.of - p.n} remain`)}.`,
  upgradePath: (p: { minors: readonly string[] }) => `Upgrade through ${p.minors.join(' and ')}.`,
  hit: 'Am I affected?',

  yours: 'yours',
  upTo: (p: { patch: number }) => `to .${p.patch}`,
  open: 'still open',
  fixedIn: (p: { release: string }) => `You are affected. Fixed in ${p.release}`,
  stays: (p: { target: string; release: string | null }) =>
    `${p.target} still has it${p.release === null ? '' : `; fixed in ${p.release}`}`,
  notYours: (p: { release: string }) => `Not in ${p.release}`,
  hatched: 'A hatched bar marks releases in which the bug is partly fixed.',
  whatNow: 'What can I do?',
  play: 'Play',
  issue: (p: { issue: number }) => `etcd issue ${p.issue} on GitHub`,
  inReleases: (p: { releases: string }) => `Affected releases: ${p.releases}`,
} as const
