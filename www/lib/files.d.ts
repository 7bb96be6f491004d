// The kinds of files that the page opens. www/app/files/sorting.js has the rules.

/** What the start of a file shows. A packed file is unpacked first. */
export interface Sample {
  /** Of its name, in lower case and without the dot. */
  ending: string;
  start: string;
  /** The fields of a JSON document. A damaged one has those that can be read. */
  keys: Set<string>;
  /** Whether the file is neither packed nor binary. */
  isText: boolean;
}

export interface Folder {
  name: string;
  file(path: string): Promise<File | undefined>;
  /** Its files at any depth. Each has its path as its name. */
  list(): Promise<File[]>;
}

export interface Opening {
  /** The page that was shown when the files came. */
  from: string;
  /** Its object, once its code has loaded. */
  here?: any;
  /** Whether no other files came. */
  isAlone: boolean;
  drop?: DragEvent;
  folder?: Folder;
  /** Shows a page, unless it is shown. Resolves to its object. */
  show(page: string, hash?: string): Promise<any>;
  /** Refuses some of the files, while the others open. */
  refuse(words: string): void;
}

export interface FileKind {
  /** In a sentence, such as "a history". */
  what: string;
  /** The page that it belongs to. */
  page: string;
  /** A JSON document with one of these fields is surely of this kind. */
  keys?: string[];
  /** Guesses the kind of a file that has no such field. */
  is?(sample: Sample): boolean;
  /** Whether its own page takes a file that elsewhere is of the kind `found`, or of none. */
  claims?(sample: Sample, found?: FileKind): boolean;
  /** A folder that has one of these files opens as a whole, except on the pages `notOn`. */
  folder?: { marks: string[]; notOn: string[] };
  /** Whether the browser stores it. Otherwise it is only shown. */
  isKept?: boolean;
  /** Whether its files open together. Otherwise `open` gets one at a time. */
  isJoined?: boolean;
  /** Throws a sentence to refuse the files. It can return its own words for what it has opened. */
  open(files: File[], opening: Opening): Promise<string | void>;
}
