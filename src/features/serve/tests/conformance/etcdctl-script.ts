/**
 * A session of the real etcdctl, one bash command per line. It waits for conditions rather than for time, so that its
 * output is the same on every run.
 *
 * - `n1 ARGS` runs etcdctl against n1, whose address is `$N1`. `id_of n1` prints its member ID.
 * - `start NAME n1 ARGS` runs it in the background. `await NAME PATTERN` waits for its output, and `finish NAME`
 *   interrupts it and prints its output. `result NAME` waits for it to exit instead. It reads descriptor 3.
 * - `retry COMMAND` repeats a command silently until it succeeds.
 * - A line that starts with `!` is a lab-script line for the cluster.
 *
 * A new member's ID is a hash of its peer URLs and the current second. Until that second has passed, adding the same
 * URL again fails on the duplicate ID instead of the duplicate URL, so the script waits for the latter.
 */
export const ETCDCTL_SCRIPT = String.raw`
n1 put color red -w json
n2 put color green --prev-kv
n3 get color -w json
n1 put fruit/a 3; n1 put fruit/b 1; n1 put fruit/c 2
n1 get fruit/ --prefix --sort-by=VALUE --order=DESCEND --limit=2 -w json
n1 get fruit/a fruit/c --keys-only --consistency=s
n1 get '' --from-key --rev=2
n1 get color --rev=1000
n1 put '' empty
n1 put missing --ignore-value
n1 del fruit/b --from-key --prev-kv
printf '\x00\xff\xc3\x28\xed\xb2\x80\xe4\xbd\xa0' | n1 put $'\xfe\xff'; n2 get $'\xfe' --prefix --hex
n1 put $(printf 'k%.0s' {1..5000}) long; n1 del kkk --prefix
printf 'value("color") = "green"\n\nput won yes\nget color\ndel fruit/a\n\nput won no\n\n' | n1 txn -w json
printf 'mod("color") < "0"\n\nput won yes\n\nget won\n\n' | n1 txn
printf '\nput won 1\nput won 2\n\n\n' | n1 txn

head -c 1000000 /dev/zero | n1 put large; n2 get large --print-value-only | wc -c; n1 del large
head -c 1600000 /dev/zero | n1 put large
head -c 2200000 /dev/zero | n1 put large

start history n2 watch color --rev=1 --prev-kv; await history green; n1 del color; await history DELETE; finish history
start progress n1 watch -i; echo 'watch won' >&3; retry 'echo progress >&3; grep notify progress'; finish progress | uniq
n1 compaction 5 --physical
n1 compaction 5
n1 get color --rev=3
n1 watch color --rev=3

n1 lease grant 600 | tee grant; cut -d' ' -f2 grant > lease
n1 put leased yes --lease=$(<lease); n2 lease timetolive $(<lease) --keys; n1 lease list
n2 lease keep-alive --once $(<lease)
start renew n3 lease keep-alive $(<lease); await renew TTL; finish renew
n1 lease revoke $(<lease); n1 get leased; n1 lease timetolive $(<lease)
n1 lease revoke $(<lease)
n1 lease keep-alive $(<lease)
n1 lease keep-alive --once $(<lease)
n1 put leased yes --lease=1234
n1 lease grant 9000000001

n1 lock mutex echo locked
start first n1 lock mutex --ttl=60; await first mutex; start second n2 lock mutex --ttl=60; retry '[ $(n1 get mutex --prefix | grep -c mutex) = 2 ]'; cat second
finish first; await second mutex; finish second; n1 get mutex --prefix
start alice n1 elect boss alice; await alice alice; start observer n3 elect -l boss; await observer alice
start bob n2 elect boss bob; finish alice; await observer bob; await bob bob; finish bob; finish observer

n1 user add root:secret; n1 user add ann:pw; n1 role add reader; n1 role add reader
n1 user grant-role ann reader; n1 role grant-permission reader read w --prefix
n1 role get reader; n1 user get ann; n1 user list; n1 role list; n1 user get nobody
n1 auth enable
n1 get won
n1 --user=ann:wrong get won
n1 --user=ann:pw get won
n1 --user=ann:pw put won no
n1 --user=ann:pw watch secret
n1 --user=root:secret auth status | head -1
n1 --user=root:secret auth disable
n1 role revoke-permission reader w --prefix; n1 user revoke-role ann reader; n1 role delete reader; n1 user delete ann

retry 'n1 get won && n2 get won && n3 get won'; n1 member list | sort -t, -k3
n1 endpoint status -w fields | grep -E '"(Revision|Version|StorageVersion|IsLearner|Errors|DBSizeQuota)"'
n1 endpoint health 2>&1 | cut -d: -f1-3; n1 alarm list; n1 alarm disarm; n1 defrag | cut -d. -f1-4
n1 snapshot save backup.db | grep -v '^{'; $(command -v etcdutl || echo etcdctl) snapshot restore backup.db --data-dir=restored >/dev/null && ls restored/member
retry 'n1 member add n4 --learner --peer-urls=http://127.0.0.1:2 > added'; head -1 added | tr -s ' '
n1 member list | sort -t, -k3
retry 'n1 member add n5 --learner --peer-urls=http://127.0.0.1:2 |& grep URLs'; n1 member add n5 --learner --peer-urls=http://127.0.0.1:2
n1 member promote $(id_of n2)
n1 member remove $(awk 'NR == 1 { print $2 }' added) | tr -s ' '
n1 member remove 1234

retry 'etcdctl --endpoints=$N1,$N2,$N3 move-leader $(id_of n1)'; retry 'n1 endpoint status | grep true'
n1 put survivor before; start survivor n2 watch survivor --rev=5; await survivor before
! crash n1
retry '! n1 --command-timeout=300ms get won --consistency=s'; retry 'n2 get won && n3 get won'
n1 --command-timeout=1s get won
n3 put survivor after; await survivor after; finish survivor
! restart n1
retry 'n1 get won'; n1 get survivor -w json

! pause n1
retry '! n1 --command-timeout=300ms get won --consistency=s'; n1 --command-timeout=1s get won --consistency=s
retry 'n2 get won'; n2 put paused yes
! resume n1
retry 'n1 get won'; n1 get paused

start leaderless n1 watch paused --rev=5; await leaderless yes; start doomed n1 txn; sleep 1
! crash n2
! crash n3
printf '\nput doomed yes\n\n\n' >&3
retry 'n1 endpoint status | grep "no leader"'; n1 get paused --consistency=s
start put n1 --command-timeout=10s put lost yes; start get n1 --command-timeout=10s get paused; start lease-grant n1 --command-timeout=1s lease grant 5
result doomed
result put
result get
result lease-grant
result leaderless
n1 watch paused
! restart n2
retry 'n1 get won'; n1 put recovered yes
`

/** Defines the commands that `ETCDCTL_SCRIPT` uses. Each of its waits gives up after a minute. */
export const ETCDCTL_SCRIPT_PRELUDE = String.raw`
[ -p input ] || mkfifo input; exec 3<>input
ctl() { timeout 60 etcdctl --dial-timeout=30s --command-timeout=30s "$@"; }
n1() { ctl --endpoints=$N1 "$@"; }
n2() { ctl --endpoints=$N2 "$@"; }
n3() { ctl --endpoints=$N3 "$@"; }
id_of() { n1 member list | grep " $1," | cut -d, -f1; }
retry() { local end=$((SECONDS + 60)); until eval "$1" &>/dev/null; do ((SECONDS < end)) || return; sleep 0.2; done; }
run_job() { local name=$1 endpoint=$(printenv $(tr n N <<<$2)); shift 2; etcdctl --command-timeout=30s --endpoints=$endpoint "$@" <&3 & echo $! >$name.pid; wait $!; echo "exit $?" >$name.exit; }
start() { : >$1; run_job "$@" >$1 2>$1.err & }
await() { retry "grep -a $2 $1"; }
result() { await $1.exit exit; cat $1 $1.exit; cat $1.err >&2; }
finish() { kill -TERM $(<$1.pid); await $1.exit exit; cat $1; }
`
