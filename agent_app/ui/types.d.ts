// Types that every module may use. tests/runner/page_checks.py generates "agent-api" from the agent's OpenAPI document.

type Api = import("agent-api").components["schemas"];
type Routes = import("agent-api").paths;
/** The response of a GET route. */
type Get<P extends keyof Routes> = Routes[P] extends {
  get: { responses: { 200: { content: { "application/json": infer T } } } };
}
  ? T
  : never;
type ToolName = Api["ToolName"];
type MessageKey = Api["MessageKey"];
type MessageGroup<Key = MessageKey> = Key extends `${infer Group}.${string}` ? Group : never;
/** `Name` if it is among `All`. A template such as `tab.${string}` must fit at least one of them. */
type Known<Name, All> = Name extends All
  ? Name
  : string extends Name
    ? All
    : [Extract<All, Name>] extends [never]
      ? All
      : Name;
type FleetRow = Get<"/api/fleet">[number];
type ClusterJob = Api["JobState"];
type RunRow = Get<"/api/runs">[number];

type Children = import("preact").ComponentChildren;
type VNode = import("preact").JSX.Element;
type Maybe<T> = T | null | undefined;
type Tone = "" | "good" | "warn" | "bad" | "info";
type ViewProps = { path: string[]; query: Record<string, string> };
type Problem = {
  type?: string;
  status?: number;
  detail?: string;
  remedy?: string;
  texts?: Record<string, string>;
  errors?: { where: string }[];
};
/** The last known data, when it was read, and why it could not be read again. `more` loads the next page.
 * With `isGone`, the server has answered that it does not exist. */
type Loaded<T> = { data?: T; at?: number; error?: string; isGone?: boolean; more?: () => void };

type RunProgress = Pick<RunRow, "id" | "name" | "deployment" | "state" | "progress">;
type Signals = {
  "turn-start": { turn: string };
  "turn-end": { turn: string };
  choices: { turn: string; text: string; choices: { label: string; say: string }[] };
  delta: { turn: string; text: string };
  message: Api["Message"];
  approval: Api["Approval"];
  run: RunProgress & { origin?: string };
  list: object;
  reminder: { id: number; change: string };
  log: { level: string; text: string; snapshot?: string; console?: string };
  tool: {
    turn: string;
    tool: string;
    arguments?: Record<string, unknown>;
    state: string;
    ok?: boolean;
    seconds?: number;
    progress?: string;
  };
};
type SocketEvents = { [K in keyof Signals]: { kind: K; at: string; conversation: string; data: Signals[K] } } & {
  hello: { seq: number; epoch: string };
  gap: { lost: number };
  reply: { id: string; problem?: Problem };
  data: { path: string; age: number; data?: unknown; next?: string; problem?: Problem };
  /** From socket.js: the first connection to this agent process. */
  epoch: { seq: number };
  /** From socket.js: events may have been missed, so load the state again. */
  resync: null;
};
