// Packs a run into a link: its scenario and a position in it.

import { fromBase64, streamBytes, toBase64 } from "../../lib/bytes.js";
import { decodeText } from "../../lib/encoding.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { readPlay } from "../play/shared.js";

/**
 * The contents of a link. The scenario's format version fixes its defaults, so a link means the same run in a later
 * build. A link contains no simulator state. `ahead_ms`: the page first simulates up to this time, so that the timeline
 * can mark future events. `play` and `lesson` have versions of their own, and a page that lacks them still plays the run.
 * lesson/format.js reads `lesson`.
 * @typedef {{ scenario: Scenario, position: number, now_ms: number, ahead_ms?: number, play?: SharedPlay, lesson?: unknown }} SharedRun
 */

/** The version of the link format. The scenario has its own version. */
const LINK_VERSION = 1;
/** The format version of the scenarios that the page writes: `FORMAT_VERSION` in src/scenario/format.rs. */
export const SCENARIO_VERSION = 4;
/** From this version on, a scenario has only one meaning. A link gives it to a scenario that names none, which has the same rules. */
export const FIXED_DEFAULTS_VERSION = 2;
/** Some mail and chat programs truncate longer links. */
export const LONG_LINK = 8000;
/** The maximum unpacked size of a link. A short link can unpack to a very large text. */
const BYTES_MAX = 16 * 2 ** 20;

/** @param {SharedRun} run @returns {Promise<string>} */
export async function packRun({ scenario, position, now_ms, ahead_ms, play, lesson }) {
  const { about: _, expect: __, ...rest } = fieldsOf(scenario);
  const written = { version: FIXED_DEFAULTS_VERSION, ...rest };
  return pack({ link: LINK_VERSION, scenario: written, position, now_ms, ahead_ms, play, lesson });
}

/** @param {string} packed @returns {Promise<SharedRun>} */
export async function unpackRun(packed) {
  const shared = fieldsOf(await unpack(packed, "run"));
  if (shared.link !== LINK_VERSION) {
    throw new Error(
      `The link has format version ${shared.link ?? "unknown"}, but this page reads only version ${LINK_VERSION}.`,
    );
  }
  const { scenario, position, now_ms, ahead_ms = 0, lesson } = shared;
  const placed = isAmount(position) && Number.isInteger(position) && isAmount(now_ms) && isAmount(ahead_ms);
  if (typeof scenario !== "object" || scenario === null || !placed) {
    throw new Error("The link is damaged: it names no run, or no place in it.");
  }
  const play = readPlay(shared.play, scenario);
  return {
    scenario,
    position,
    now_ms,
    ahead_ms,
    ...(play && { play }),
    ...(lesson !== undefined && { lesson }),
  };
}

/** @param {unknown} value @returns {value is number} */
const isAmount = (value) => Number.isFinite(value) && Number(value) >= 0;

/** Compresses data to a string that can be part of an address. @param {unknown} data @returns {Promise<string>} */
export async function pack(data) {
  const stream = new Blob([JSON.stringify(data)]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  if (bytes.length > BYTES_MAX) throw tooLong();
  return toBase64Url(bytes);
}

/**
 * @param {string} packed
 * @param {string} field the name of the address field, for the error message
 * @returns {Promise<unknown>}
 */
export async function unpack(packed, field) {
  try {
    const bytes = new Blob([fromBase64Url(packed)]).stream();
    const json = await streamBytes(bytes.pipeThrough(new DecompressionStream("deflate-raw")), BYTES_MAX);
    if (json === null) throw tooLong();
    return JSON.parse(decodeText(json));
  } catch (error) {
    if (error instanceof RangeError) throw error;
    throw new Error(`The link is damaged: what follows “${field}=” cannot be unpacked. It may be cut off.`);
  }
}

const tooLong = () => new RangeError(`The link is too long: it holds more than ${BYTES_MAX / 2 ** 20} MiB.`);

/** @param {Uint8Array} bytes */
const toBase64Url = (bytes) => toBase64(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");

/** @param {string} text */
const fromBase64Url = (text) => fromBase64(text.replaceAll("-", "+").replaceAll("_", "/"));
