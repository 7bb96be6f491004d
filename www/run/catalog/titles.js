// The protocols in the order in which the page lists them. docs/authoring/protocol.md describes the fields.

import listed from "../../content/protocols.json" with { type: "json" };

/**
 * Five sentences on a system, and where to read on.
 * @typedef {object} Home
 * @property {string} purpose
 * @property {string} idea
 * @property {string} guarantee
 * @property {string} cost
 * @property {string} users
 * @property {{ title: string, href: string }} paper
 * @property {string} [firstChapter] if the course begins the system before its `chapter`
 */

/** @type {Record<string, { title: string, motto?: string, home?: Home, chapter?: string, exercise?: string, tool?: { label: string, page: string }, source?: string, terms?: Record<string, string>, broken?: Record<string, string>, fields?: Record<string, string>, tries?: string[] }>} */
export const PROTOCOLS = listed;

export const TITLES = Object.fromEntries(Object.entries(PROTOCOLS).map(([name, { title }]) => [name, title]));

/** The protocols that have a home, in the order of "Six ways to agree". */
export const SYSTEMS = ["raft", "paxos", "pbft", "locks", "kv", "sequence"];

/** Whether a protocol offers "Your own cluster". The page must know this before it has fetched the view. @param {string} protocol */
export const hasOwnCluster = (protocol) => PROTOCOLS[protocol]?.tries !== undefined;
