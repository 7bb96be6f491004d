// Types that are known in every module of the page: what most of them speak of.

type Action = import("./types").Action;
type ScriptEntry = import("./types").ScriptEntry;
type Scenario = import("./types").Scenario;
type ProtocolInfo = import("./types").ProtocolInfo;
type TraceEvent = import("./types").TraceEvent;
type Violation = import("./types").Violation;
/** `Report` is a type of the browser's own. */
type RunReport = import("./types").Report;
type ProtocolOptions = import("./types").ProtocolOptions;
type Peer = import("./types").Peer;
type NodeDetail<V = any> = import("./types").NodeDetail<V>;
type MessageDetail = import("./types").MessageDetail;
type Simulation = import("./types").Simulation;
type NodeSummary = import("./types").NodeSummary;
type NodeLook = import("./types").NodeLook;
type MessageLook = import("./types").MessageLook;
type StageState = import("./types").StageState;
type OptionInfo = import("./types").OptionInfo;
type View = import("./types").View;
/** What a protocol adds to what it says of itself. */
type OwnView = import("./types").OwnView;
type DiagramData = import("./types").DiagramData;
type RequestKind = import("./types").RequestKind;
type RequestField = import("./types").RequestField;

type RunPage = import("./pages/run.js").RunPage;
type Panel = import("./pages/run.js").Panel;
type Player = import("./player.js").Player;
type Branch = import("./player.js").Branch;

interface Window {
  /** What the page offers to those who embed, test or teach with it. */
  synod: any;
}

/** The package brings no types. */
declare module "@micropython/micropython-webassembly-pyscript/micropython.mjs" {
  export function loadMicroPython(options: { url?: string; stdout?: (line: string) => void }): Promise<{
    globals: { get(name: string): any; set(name: string, value: unknown): void };
    runPython(code: string): unknown;
  }>;
}
