import { decodeMessage, opcode, rcode, recordType } from "../wire/index.ts";

export type Transport = "udp" | "tcp";

/** Returns the answer to the question in `query[HEADER..end)`, or undefined if it is outside our zone. */
export type Find = (query: Buffer, end: number) => ReadyAnswer | undefined;

/** Encoded records that follow a question, and their header fields. `shortLength` excludes the additional records. */
export interface ReadyAnswer {
  readonly rcode: number;
  readonly authoritative: boolean;
  readonly tail: Uint8Array;
  readonly shortLength: number;
  readonly answers: number;
  readonly authorities: number;
  readonly additionals: number;
}

const noRecords = {
  authoritative: false,
  tail: new Uint8Array(),
  shortLength: 0,
  answers: 0,
  authorities: 0,
  additionals: 0,
};
const REFUSED: ReadyAnswer = { ...noRecords, rcode: rcode.REFUSED };
const BADVERS: ReadyAnswer = { ...noRecords, rcode: rcode.BADVERS };

/** Maximum response size per transport. With EDNS, a UDP response must fit one packet (DNS flag day 2020). */
export const outOctets: Readonly<Record<Transport, number>> = { udp: 1232, tcp: 65_535 };

export const HEADER = 12;
const NAME_OCTETS_MAX = 255;
/** Maximum UDP message size without EDNS (RFC 1035 4.2.1). */
const UDP_OCTETS_CLASSIC = 512;
const OPT_OCTETS = 11;

/**
 * Validates a query, writes the response and returns its length. Returns 0 to drop a message that has no ID or is itself a response, which could cause a
 * loop between two servers.
 */
export function answerWith(query: Buffer, out: Buffer, transport: Transport, find: Find): number {
  if (query.length < HEADER || ((query[2] ?? 0) & 0x80) !== 0) return 0;
  if ((((query[2] ?? 0) >> 3) & 0xf) !== opcode.QUERY) return headerOnly(query, out, rcode.NOTIMP);
  const end = questionEnd(query);
  const client = end === 0 ? undefined : readClient(query, end, transport);
  if (client === undefined) return headerOnly(query, out, rcode.FORMERR);
  if (client.ednsVersion > 0) return write(query, end, out, client, BADVERS);
  return write(query, end, out, client, find(query, end) ?? REFUSED);
}

/** Truncates a response to its header and question, so that the client retries over TCP. Returns the new length. */
export function truncate(out: Buffer, length: number): number {
  const end = questionEnd(out.subarray(0, length)) || HEADER;
  out[2] = (out[2] ?? 0) | 0x02;
  out.fill(0, 6, HEADER);
  return end;
}

/** Returns the end offset of the question, or 0 unless there is exactly one complete, uncompressed question. */
function questionEnd(query: Buffer): number {
  if (query.readUInt16BE(4) !== 1) return 0;
  let at = HEADER;
  for (;;) {
    const length = query[at];
    if (length === undefined || length > 63) return 0;
    at += 1 + length;
    if (at - HEADER > NAME_OCTETS_MAX) return 0;
    if (length === 0) return at + 4 <= query.length ? at + 4 : 0;
  }
}

/** Largest response that the client accepts. */
interface Client {
  readonly octetsMax: number;
  /** -1 if the query has no EDNS. The response then omits it too (RFC 6891 6.1.1). */
  readonly ednsVersion: number;
  readonly dnssecOk: boolean;
}

const PLAIN: Readonly<Record<Transport, Client>> = {
  udp: { octetsMax: UDP_OCTETS_CLASSIC, ednsVersion: -1, dnssecOk: false },
  tcp: { octetsMax: outOctets.tcp, ednsVersion: -1, dnssecOk: false },
};

/** Parses the records after the question. Returns undefined if they are malformed. */
function readClient(query: Buffer, end: number, transport: Transport): Client | undefined {
  const nothingElse = query.readUInt32BE(6) === 0;
  const extras = query.readUInt16BE(10);
  if (nothingElse && extras === 0) return query.length === end ? PLAIN[transport] : undefined;
  if (nothingElse && extras === 1 && isPlainOpt(query, end)) {
    return clientOf(query.readUInt16BE(end + 3), query[end + 6] ?? 0, ((query[end + 7] ?? 0) & 0x80) !== 0, transport);
  }
  // Slow path: EDNS options, signatures and unexpected records.
  const message = decodeMessage(query);
  if (!message.ok) return undefined;
  const { edns } = message.value;
  return edns ? clientOf(edns.udpPayloadBytes, edns.version, edns.dnssecOk, transport) : PLAIN[transport];
}

/** One OPT record without options, as most resolvers send. */
function isPlainOpt(query: Buffer, at: number): boolean {
  if (query.length !== at + OPT_OCTETS) return false;
  return query[at] === 0 && query.readUInt16BE(at + 1) === recordType.OPT && query.readUInt16BE(at + 9) === 0;
}

function clientOf(udpPayloadBytes: number, ednsVersion: number, dnssecOk: boolean, transport: Transport): Client {
  const udpMax = Math.min(Math.max(udpPayloadBytes, UDP_OCTETS_CLASSIC), outOctets.udp);
  return { octetsMax: transport === "tcp" ? outOctets.tcp : udpMax, ednsVersion, dnssecOk };
}

function headerOnly(query: Buffer, out: Buffer, code: number): number {
  query.copy(out, 0, 0, 4);
  writeFlags(out, code, false);
  out.fill(0, 4, HEADER);
  return HEADER;
}

function write(query: Buffer, end: number, out: Buffer, client: Client, answer: ReadyAnswer): number {
  const { tail } = answer;
  const edns = client.ednsVersion >= 0;
  const room = client.octetsMax - end - (edns ? OPT_OCTETS : 0);
  const whole = tail.length <= room;
  const fits = answer.shortLength <= room;
  query.copy(out, 0, 0, end);
  writeFlags(out, answer.rcode, answer.authoritative);
  // Additional records can be omitted silently. Omitting any others sets TC, so that the client retries over TCP.
  if (!fits) out[2] = (out[2] ?? 0) | 0x02;
  out.writeUInt16BE(fits ? answer.answers : 0, 6);
  out.writeUInt16BE(fits ? answer.authorities : 0, 8);
  out.writeUInt16BE((whole ? answer.additionals : 0) + (edns ? 1 : 0), 10);
  const length = whole ? tail.length : fits ? answer.shortLength : 0;
  // Most tails are a few dozen octets long. At that size, a loop is faster than Buffer.copy.
  for (let i = 0; i < length; i++) out[end + i] = tail[i] ?? 0;
  if (!edns) return end + length;
  writeOpt(out, end + length, answer.rcode, client.dnssecOk);
  return end + length + OPT_OCTETS;
}

/** Sets QR, AA and the rcode, keeps the query's opcode, RD and CD, and clears TC, RA and AD. */
function writeFlags(out: Buffer, code: number, authoritative: boolean): void {
  out[2] = 0x80 | ((out[2] ?? 0) & 0x79) | (authoritative ? 0x04 : 0);
  out[3] = ((out[3] ?? 0) & 0x10) | (code & 0xf);
}

/** Writes the OPT record (RFC 6891 6.1.2) and echoes the DO bit (RFC 3225 3). */
function writeOpt(out: Buffer, at: number, code: number, dnssecOk: boolean): void {
  out[at] = 0;
  out.writeUInt16BE(recordType.OPT, at + 1);
  out.writeUInt16BE(outOctets.udp, at + 3);
  out[at + 5] = code >> 4;
  out[at + 6] = 0;
  out[at + 7] = dnssecOk ? 0x80 : 0;
  out[at + 8] = 0;
  out[at + 9] = 0;
  out[at + 10] = 0;
}
