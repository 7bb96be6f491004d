// Types that every module of the page knows. A file that names one depends on its source (tests/project/layers.test.js).

type Action = import("./wasm/types").Action;
type ScriptEntry = import("./wasm/types").ScriptEntry;
type Scenario = import("./wasm/types").Scenario;
type ProtocolInfo = import("./wasm/types").ProtocolInfo;
type TraceEvent = import("./wasm/types").TraceEvent;
type Violation = import("./wasm/types").Violation;
/** `Report` is a type of the browser's own. */
type RunReport = import("./wasm/types").Report;
type ProtocolOptions = import("./wasm/types").ProtocolOptions;
type OneOf<Enum> = import("./wasm/types").OneOf<Enum>;
type RuleName = import("./wasm/types").RuleName;
type Ask<Queries extends Record<keyof Queries, { query: unknown; answer: unknown }>> =
  import("./types").Ask<Queries>;
type Peer = import("./wasm/types").Peer;
type NodeDetail<V = unknown> = import("./wasm/types").NodeDetail<V>;
type MessageDetail = import("./wasm/types").MessageDetail;
type Simulation = import("./wasm/types").Simulation;
type NodeSummary = import("./wasm/types").NodeSummary;
type NodeLook = import("./types").NodeLook;
type MessageLook = import("./types").MessageLook;
type StageState<V = unknown> = import("./types").StageState<V>;
type OptionInfo = import("./wasm/types").OptionInfo;
type Details = import("./wasm/types").Details;
type View = import("./types").View;
type StageView = import("./types").StageView;
/** What a protocol adds to what it says of itself. */
type OwnView = import("./types").OwnView;
type Headline = import("./types").Headline;
type TableControls<V = unknown> = import("./types").TableControls<V>;
type RequestKind = import("./types").RequestKind;
type RequestField = import("./types").RequestField;

type PaxosView = import("./pkg/types").PaxosView;
type RaftView = import("./pkg/types").RaftView;
type PbftView = import("./pkg/types").PbftView;
type KvView = import("./pkg/types").KvView;
type SequenceView = import("./pkg/types").SequenceView;

type Player = import("./run/player/types").ReadOnlyPlayer;
type Play = import("./run/play/types").Play;
type SharedPlay = import("./run/player/shared.js").SharedPlay;
type Branch = import("./run/player/branches.js").Branch;
type Route = import("./run/links/route.js").Route;
type Pen = import("./lib/svg-pen.js").Pen;
type Palette = import("./lib/color.js").Palette;
type AnomalyExample = import("./pkg/types").AnomalyExample;
type AnomalyRecord = import("./pkg/types").AnomalyRecord;
type LevelJudgement = import("./pkg/types").LevelJudgement;
type HistoryExhibit = import("./pkg/types").HistoryExhibit;
type HistoryFault = import("./pkg/types").HistoryFault;
type TransactionJudgement = import("./pkg/types").TransactionJudgement;
type Judgement = import("./wasm/types").Judgement;

// Pictures and steps.
type Point = import("./run/picture/types").Point;
type Size = import("./run/picture/types").Size;
type Box = import("./run/picture/types").Box;
type Colour = import("./run/picture/types").Colour;
type Picture<V = any> = import("./run/picture/types").Picture<V>;
type Moment<V = any> = import("./run/picture/types").Moment<V>;
type Reader<State> = import("./run/picture/types").Reader<State>;
type Mark = import("./run/picture/types").Mark;
type MessageLabel = import("./run/picture/types").MessageLabel;
type Drawing = import("./run/picture/drawing.js").Drawing;
type Director = import("./run/story/types").ReadOnlyDirector;
type Guide = import("./run/story/types").ReadOnlyGuide;
type Caption = import("./run/story/types").Caption;
type Lesson = import("./run/story/lessons.js").Lesson;

// Texts.
type TextReplica = import("./wasm/types").TextReplica;
type TextPatch = import("./wasm/types").TextPatch;
type TextRemoval = import("./wasm/types").TextRemoval;

interface Window {
  /** For outside scripts and tests. The web app itself must not read it (tests/project/layers.test.js). */
  synod: any;
}

/** The package brings no types. */
declare module "d3-dsv" {
  export function csvFormatRow(row: string[]): string;
}
