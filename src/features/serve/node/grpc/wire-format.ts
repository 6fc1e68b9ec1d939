/**
 * The wire format of etcd's v3 API (see NOTICE). Only field numbers and wire types are etcd's. Fields are named as in
 * `ClientRequest` and `ApiResponse`, messages of the same shape are merged, and the types select a conversion:
 *
 * - `uint64` is any 64-bit ID, in hex.
 * - `int64` is a number, clamped to the safe integers.
 * - `bytes` is decoded to a string with `decodeUtf8Losslessly`, and encoded from a string or a `Uint8Array`.
 */
export const WIRE_FORMAT = `syntax = "proto3";
message Empty {}
message Header { uint64 clusterId = 1; uint64 memberId = 2; int64 revision = 3; int64 raftTerm = 4; }
message HeaderOnly { Header header = 1; }
message Id { uint64 id = 1; }
message Name { bytes name = 1; }
message KeyValue {
  bytes key = 1; int64 createRevision = 2; int64 modRevision = 3; int64 version = 4; bytes value = 5; uint64 lease = 6;
}

enum SortOrder { NONE = 0; ASCEND = 1; DESCEND = 2; }
message Range {
  enum Target { KEY = 0; VERSION = 1; CREATE = 2; MOD = 3; VALUE = 4; }
  bytes key = 1; bytes rangeEnd = 2; int64 limit = 3; int64 revision = 4; SortOrder sortOrder = 5; Target sortTarget = 6;
  bool serializable = 7; bool keysOnly = 8; bool countOnly = 9; int64 minModRevision = 10; int64 maxModRevision = 11;
  int64 minCreateRevision = 12; int64 maxCreateRevision = 13;
}
message RangeResponse { Header header = 1; repeated KeyValue kvs = 2; bool more = 3; int64 count = 4; }
message RangeStreamResponse { RangeResponse range = 1; }
message Put {
  bytes key = 1; bytes value = 2; uint64 lease = 3; bool prevKv = 4; bool ignoreValue = 5; bool ignoreLease = 6;
}
message PutResponse { Header header = 1; KeyValue prevKv = 2; }
message Delete { bytes key = 1; bytes rangeEnd = 2; bool prevKv = 3; }
message DeleteResponse { Header header = 1; int64 deleted = 2; repeated KeyValue prevKvs = 3; }
message Compare {
  enum Result { EQUAL = 0; GREATER = 1; LESS = 2; NOT_EQUAL = 3; }
  enum Target { VERSION = 0; CREATE = 1; MOD = 2; VALUE = 3; LEASE = 4; }
  Result result = 1; Target target = 2; bytes key = 3; int64 version = 4; int64 create = 5; int64 mod = 6;
  bytes value = 7; uint64 lease = 8; bytes rangeEnd = 64;
}
message Op { Range range = 1; Put put = 2; Delete del = 3; Txn txn = 4; }
message OpResponse { RangeResponse range = 1; PutResponse put = 2; DeleteResponse del = 3; TxnResponse txn = 4; }
message Txn { repeated Compare compare = 1; repeated Op success = 2; repeated Op failure = 3; }
message TxnResponse { Header header = 1; bool succeeded = 2; repeated OpResponse responses = 3; }
message Compact { int64 revision = 1; bool physical = 2; }

message WatchCreate {
  enum Filter { NOPUT = 0; NODELETE = 1; }
  bytes key = 1; bytes rangeEnd = 2; int64 revision = 3; bool progressNotify = 4; repeated Filter filters = 5;
  bool prevKv = 6; uint64 id = 7; bool fragment = 8;
}
message Watch { WatchCreate create = 1; Id cancel = 2; Empty progress = 3; }
message Event { enum Type { PUT = 0; DELETE = 1; } Type type = 1; KeyValue kv = 2; KeyValue prevKv = 3; }
message WatchResponse {
  Header header = 1; uint64 id = 2; bool created = 3; bool canceled = 4; int64 compactRevision = 5;
  bytes cancelReason = 6; bool fragment = 7; repeated Event events = 11;
}

message LeaseGrant { int64 ttl = 1; uint64 id = 2; }
message LeaseResponse { Header header = 1; uint64 id = 2; int64 ttl = 3; }
message TimeToLive { uint64 id = 1; bool keys = 2; }
message TimeToLiveResponse {
  Header header = 1; uint64 id = 2; int64 ttl = 3; int64 grantedTtl = 4; repeated bytes keys = 5;
}
message LeasesResponse { Header header = 1; repeated Id leases = 2; }

message Member {
  uint64 id = 1; bytes name = 2; repeated bytes peerURLs = 3; repeated bytes clientURLs = 4; bool isLearner = 5;
}
message MemberAdd { repeated bytes peerURLs = 1; bool learner = 2; }
message MemberAddResponse { Header header = 1; Member member = 2; repeated Member members = 3; }
message MemberUpdate { uint64 id = 1; repeated bytes peerURLs = 2; }
message MemberList { bool linearizable = 1; }
message MembersResponse { Header header = 1; repeated Member members = 2; }

enum AlarmType { NO_ALARM = 0; NOSPACE = 1; CORRUPT = 2; }
message Alarm {
  enum Action { GET = 0; ACTIVATE = 1; DEACTIVATE = 2; }
  Action action = 1; uint64 id = 2; AlarmType alarm = 3;
}
message MemberAlarm { uint64 memberId = 1; AlarmType alarm = 2; }
message AlarmResponse { Header header = 1; repeated MemberAlarm alarms = 2; }
message DowngradeInfo { bool enabled = 1; bytes targetVersion = 2; }
message StatusResponse {
  Header header = 1; bytes version = 2; int64 dbSize = 3; uint64 leader = 4; int64 raftIndex = 5; int64 raftTerm = 6;
  int64 raftAppliedIndex = 7; repeated bytes errors = 8; int64 dbSizeInUse = 9; bool isLearner = 10;
  bytes storageVersion = 11; int64 dbSizeQuota = 12; DowngradeInfo downgrade = 13;
}
message HashKv { int64 revision = 1; }
message HashKvResponse { Header header = 1; uint32 hash = 2; int64 compactRevision = 3; int64 hashRevision = 4; }
message SnapshotResponse { int64 remainingBytes = 2; bytes blob = 3; bytes version = 4; }

message AuthStatusResponse { Header header = 1; bool enabled = 2; int64 authRevision = 3; }
message Credentials { bytes name = 1; bytes password = 2; }
message AuthenticateResponse { Header header = 1; bytes token = 2; }
message UserOptions { bool noPassword = 1; }
message UserAdd { bytes name = 1; bytes password = 2; UserOptions options = 3; bytes hashedPassword = 4; }
message UserPassword { bytes name = 1; bytes password = 2; bytes hashedPassword = 3; }
message UserRole { bytes name = 1; bytes role = 2; }
message UsersResponse { Header header = 1; repeated bytes users = 2; }
message RolesResponse { Header header = 1; repeated bytes roles = 2; }
message Permission {
  enum Type { READ = 0; WRITE = 1; READWRITE = 2; }
  Type permType = 1; bytes key = 2; bytes rangeEnd = 3;
}
message GrantPermission { bytes name = 1; Permission permission = 2; }
message RevokePermission { bytes name = 1; bytes key = 2; bytes rangeEnd = 3; }
message PermissionsResponse { Header header = 1; repeated Permission permissions = 2; }

message Campaign { bytes name = 1; uint64 lease = 2; bytes value = 3; }
message LockResponse { Header header = 1; bytes key = 2; }
message LeaderKey { bytes name = 1; bytes key = 2; int64 revision = 3; uint64 lease = 4; }
message CampaignResponse { Header header = 1; LeaderKey leader = 2; }
message Proclaim { LeaderKey leader = 1; bytes value = 2; }
message LeaderResponse { Header header = 1; KeyValue kv = 2; }

message HealthResponse { enum Status { UNKNOWN = 0; SERVING = 1; SERVICE_UNKNOWN = 3; } Status status = 1; }
`
