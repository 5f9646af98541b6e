// SPDX-License-Identifier: Apache-2.0
// The fields that the page reads from api/NAME. Times are milliseconds since 1970.

interface Replies {
  login: {
    authInfo: {
      authenticatedUsers: { user: string; db: string }[];
      authenticatedUserRoles: { role: string; db: string }[];
    };
  };
  tls: { mode?: string; CAFile?: string; allowConnectionsWithoutCertificates?: boolean };
  status: { set: string; term: number; majorityVoteCount: number; members: MemberStatus[] };
  config: { config: { members: MemberConfig[] } };
  health: { writesStopped?: boolean; problems: Finding[]; warnings: Finding[] };
  node: Process;
  bottleneck: { slowRequests?: { findings: Finding[] } };
  processes: { members: (Process & { host: string })[] };
  samples: Increment & { intervalMillis: number; time: number[]; series: Record<string, Record<string, Column>> };
  day: Replies["samples"];
  errors: { errors: { byCode: { kind: string; code: number; codeName: string; count: number }[] } };
  sizes: {
    databases: (Sizes & { collections: number })[];
    collections: (Sizes & { indexes: { name: string; size: number; building: boolean }[] })[];
    totalDatabases: number;
    totalCollections: number;
  };
  search: {
    search: { queriesWithoutIndex: number };
    searchIndexes: { all: SearchIndex[]; omitted: number };
  };
  queries: {
    shapes: Shape[];
    create: {
      ns: string;
      command: string;
      workSaved: number;
      work: number;
      shapes: string[];
      keysPerDocument?: number;
      bytesPerDocument?: number;
    }[];
    drop: { ns: string; name: string; reason: string; since?: number; coveredBy?: string; command: string }[];
    members: { host: string; shapesSince?: number }[];
    warnings: string[];
    /** Not from the node: what the page has asked for, unless that is the usual. */
    asked?: Listing;
  };
  events: Increment & { events: SetEvent[] };
  links: {
    collections: { ns: string; storage: string; documents: number; writer: string }[];
    links: LinkReport[];
    readers: { ns: string; name: string; target: string; lastContact?: number }[];
    unreachable: { host: string }[];
  };
  cluster: { databases: { dbName: string; role: string }[]; originState?: string; replicas?: ReplicaReport[] };
  undo: { enabled: boolean; reachesBackTo?: number; bytes?: number; maxBytes?: number; statements: Statement[] };
  backups: {
    backups: {
      newestAgeSeconds?: number;
      oplogAgeSeconds?: number;
      lossAgeSeconds?: number;
      inProgress: number;
      places?: BackupPlace[];
      runs: BackupRun[];
    };
  };
  jobs: { rows: Job[] };
  jobRuns: { rows: { _id: string; runs?: JobRun[] }[] };
  now: {
    operations: Operation[];
    transactions: (Operation & { transaction: Transaction })[];
    streams: (Operation & { cursor: StreamCursor })[];
  };
  slow: { rows: SlowOperation[] };
}

type Endpoint = keyof Replies;
type Refusal = { code: number; errmsg: string };

/** The last reply of each endpoint, unless that was a refusal. */
type Data = { [Name in Endpoint]?: Replies[Name] & { heardAt?: number; omitted?: Record<string, number> } };

type Increment = { run: number; last: number };
type Column = (number | null)[];
type Finding = { problem: string; text: string; command?: string; bottleneck?: string } & {
  [share: `${string}Percent`]: number | undefined;
};
type SetEvent = { id: number; time: number; kind: string; member: string; term?: number; text: string; reason: string };
type BackupPlace = {
  place: string;
  spans: { from: number; to: number }[];
  problems: number;
  lost: string[];
  held: boolean;
  checked: number;
};
type BackupRun = { member: string; begun: number; ended: number; asOf: number; bytes: number };
type JobRun = { begun: number; ended?: number; ok?: number; errmsg?: string };
type Sizes = { name: string; count: number; size: number; storageSize: number; totalIndexSize: number };
type SessionId = { id: string; uid?: string };
type Transaction = { timeOpenMicros: number; expiryTime: number; operations: number; oplogBytes: number };

/** A member that does not answer has none of these, and one before 0.8.0 no deployment. */
interface Process {
  tapdbVersion?: string;
  uptimeMillis?: number;
  disk?: { usedBytes: number; totalBytes: number };
  deployment?: { runBy: string; httpPort?: number; https?: boolean };
}

interface Shape {
  queryShapeHash: string;
  ns: string;
  command: string;
  queryShape: Record<string, unknown>;
  execCount: number;
  totalExecMicros: number;
  maxExecMicros: number;
  docsReturned: number;
  work: number;
  workSaved: number;
  planSummary?: string;
  appNames: string[];
  reason?: string;
  explanation?: string;
}

interface MemberStatus {
  _id: number;
  name: string;
  health: number;
  stateStr: string;
  self?: boolean;
  syncSourceHost: string;
  optime?: { t: number };
  lastWrittenWallTime?: number;
  lastDurableWallTime?: number;
  lastAppliedWallTime?: number;
  lastHeartbeatMessage?: string;
  infoMessage?: string;
  configVersion?: number;
  electionDate?: number;
  line?: { roundTripMillis: number; bytesPerSecond: number; bytesIn: number; bytesSaved: number };
}

interface MemberConfig {
  _id: number;
  votes: number;
  priority: number;
  arbiterOnly?: boolean;
  hidden?: boolean;
  spare?: boolean;
  secondaryDelaySecs?: number;
}

interface SearchIndex {
  ns: string;
  name: string;
  type: string;
  state: "READY" | "UPDATING" | "BUILDING" | "FAILING";
  message?: string;
  progress: number;
  diskBytes: number;
  segments: number;
  lagSeconds: number;
  recall?: number;
  recallIsLow?: boolean;
  incompleteDocuments: number;
}

interface LinkReport {
  kind: string;
  origin: string;
  target: string;
  member: string;
  follows?: string | null;
  filter?: object;
  state: string;
  obsolete?: boolean;
  phase?: string;
  copied?: number;
  lag?: number | null;
  lagSeconds?: number | null;
  lastSeen?: number | null;
  error?: string;
  failedTask?: { task: number; ns: string; _id?: unknown; code: number; reason: string };
  tasks?: number;
  documents?: number;
  bytes?: number;
}

interface ReplicaReport {
  label: string;
  state: string;
  obsolete?: boolean;
  lastFinishedTaskId: number;
  lastPullTime: number;
  tasks: { taskId: number | null; state: string; operations: number; details?: string }[];
}

interface Statement {
  id: string;
  time: number;
  user: string;
  application: string;
  what: string;
  documents: number;
  collectionCount: number;
  collections: { ns: string; obstacle?: string }[];
}

interface Job {
  _id: string;
  description?: string;
  at: string;
  timezone?: string;
  enabled?: boolean;
  nextRun?: number | null;
  lastRun?: JobRun;
}

interface Operation {
  opid?: number;
  desc?: string;
  active?: boolean;
  ns?: string;
  command?: object;
  microsecs_running?: number;
  client?: string;
  appName?: string;
  effectiveUsers?: { user: string; db: string }[];
  lsid?: SessionId;
  planSummary?: string;
  msg?: string;
  waitingFor?: string;
}

interface StreamCursor {
  cursorId: number;
  lastAccessDate: number;
  nDocsReturned: number;
  originatingCommand: object;
  changeStream: { lagSeconds: number };
}

interface SlowOperation {
  t: number;
  ns: string;
  command: object;
  durationMillis: number;
  planSummary?: string;
  keysExamined?: number;
  docsExamined?: number;
  errMsg?: string;
}
