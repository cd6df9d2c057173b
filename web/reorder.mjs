// Sorts the functions of a WebAssembly module by their code, so that it compresses better. wasm-bindgen sorts them by size,
// which scatters the many nearly equal instances of a generic function. No instruction changes, only the numbers of functions.

const SECTION = { function: 3, global: 6, export: 7, start: 8, element: 9, code: 10 };
const HEADER_BYTES = 8;
const END = 0x0b;

/** @type {(first: number, last: number) => number[]} */
const range = (first, last) => Array.from({ length: last - first + 1 }, (_, at) => first + at);

/** The opcodes `call`, `return_call` and `ref.func`. */
const NAMES_FUNCTION = new Set([0x10, 0x12, 0xd2]);
/** Opcodes by the count of the numbers that follow them. */
const OPCODES = [
  new Set([0x00, 0x01, 0x05, END, 0x0f, 0x1a, 0x1b, ...range(0x45, 0xc4), 0xd1]),
  new Set([0x02, 0x03, 0x04, 0x0c, 0x0d, ...range(0x20, 0x26), ...range(0x3f, 0x42), 0xd0]),
  new Set([0x11, 0x13, ...range(0x28, 0x3e)]),
];
/** The same count for each instruction behind the prefix 0xfc. */
const PREFIXED = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1, 2, 1, 2, 1, 1, 1];

/** Reads a part of a module, and notes where it names functions. */
class Reader {
  at = 0;
  /** @type {{ start: number, end: number, index: number }[]} */
  references = [];

  /** @param {Buffer} bytes */
  constructor(bytes) {
    this.bytes = bytes;
  }

  /** @returns {number} */
  byte() {
    return this.bytes.readUInt8(this.at++);
  }

  /** @returns {number} A number in LEB128. Signed ones are only skipped. */
  number() {
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = this.byte();
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) return value;
    }
  }

  /** @returns {Buffer} The bytes behind their length. */
  sized() {
    const length = this.number();
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }

  /** @type {<T>(read: () => T) => T[]} Reads items behind their count. */
  list(read) {
    return Array.from({ length: this.number() }, () => read());
  }

  /** @returns {void} */
  reference() {
    const start = this.at;
    const index = this.number();
    this.references.push({ start, end: this.at, index });
  }

  /** @returns {number} The opcode. */
  instruction() {
    const opcode = this.byte();
    if (NAMES_FUNCTION.has(opcode)) this.reference();
    else for (let left = this.#numbersAfter(opcode); left > 0; left -= 1) this.number();
    return opcode;
  }

  /** @returns {void} Reads a constant expression. */
  expression() {
    while (this.instruction() !== END);
  }

  /** @type {(write: (index: number) => Buffer) => Buffer} Returns the bytes with each reference replaced. */
  replaced(write) {
    const parts = [];
    let copied = 0;
    for (const { start, end, index } of this.references) {
      parts.push(this.bytes.subarray(copied, start), write(index));
      copied = end;
    }
    return Buffer.concat([...parts, this.bytes.subarray(copied)]);
  }

  /** @type {(opcode: number) => number} Reads the beginning of an instruction's operands, and returns how many numbers are left. */
  #numbersAfter(opcode) {
    if (opcode === 0x0e) return this.number() + 1; // br_table
    if (opcode === 0x1c) return this.number(); // select with types
    if (opcode === 0x43 || opcode === 0x44) {
      this.at += opcode === 0x43 ? 4 : 8; // f32.const, f64.const
      return 0;
    }
    const count = opcode === 0xfc ? (PREFIXED[this.number()] ?? -1) : OPCODES.findIndex((opcodes) => opcodes.has(opcode));
    if (count < 0) throw new Error(`web/reorder.mjs has to learn an instruction that begins with 0x${opcode.toString(16)}`);
    return count;
  }
}

/** @type {(value: number) => Buffer} */
function leb128(value) {
  return value < 0x80 ? Buffer.of(value) : Buffer.concat([Buffer.of(0x80 | (value & 0x7f)), leb128(value >>> 7)]);
}

/** @type {(bytes: Buffer) => Buffer} */
const sized = (bytes) => Buffer.concat([leb128(bytes.length), bytes]);

/** @type {(items: Buffer[]) => Buffer} */
const list = (items) => Buffer.concat([leb128(items.length), ...items]);

/** @type {(bytes: Buffer) => Reader} */
function readBody(bytes) {
  const reader = new Reader(bytes);
  reader.list(() => [reader.number(), reader.byte()]); // Locals
  while (reader.at < bytes.length) reader.instruction();
  return reader;
}

/** @type {(reader: Reader) => void} */
function readElements(reader) {
  const flags = reader.number();
  if ((flags & 3) === 2) reader.number(); // Table
  if ((flags & 1) === 0) reader.expression(); // Offset
  if ((flags & 3) !== 0) reader.byte(); // Type
  reader.list(() => (flags & 4 ? reader.expression() : reader.reference()));
}

/** @type {(id: number, bytes: Buffer) => Reader} Finds the references in a section without code. */
function readSection(id, bytes) {
  const reader = new Reader(bytes);
  if (id === SECTION.start) reader.reference();
  if (id === SECTION.element) reader.list(() => readElements(reader));
  if (id === SECTION.global) reader.list(() => [reader.byte(), reader.byte(), reader.expression()]);
  if (id === SECTION.export) reader.list(() => [reader.sized(), reader.byte() === 0 ? reader.reference() : reader.number()]);
  return reader;
}

/** @type {(module: Buffer) => Buffer} Returns the module with its functions sorted. It must have no section with their names. */
export function reorder(module) {
  const imported = WebAssembly.Module.imports(new WebAssembly.Module(module)).filter(({ kind }) => kind === 'function').length;
  const reader = new Reader(module.subarray(HEADER_BYTES));
  const sections = [];
  while (reader.at < reader.bytes.length) sections.push({ id: reader.byte(), bytes: reader.sized() });
  const [types, code] = [SECTION.function, SECTION.code].map((id) => new Reader(sections.find((section) => section.id === id).bytes));
  const typeOf = types.list(() => types.number());
  const bodies = code.list(() => readBody(code.sized()));

  // Instances of one function differ mostly in what they call, so calls do not count. Equal ones keep their order.
  const functions = bodies.map((body, at) => ({ body, at, key: body.replaced(() => Buffer.alloc(0)) }));
  functions.sort((one, other) => Buffer.compare(one.key, other.key));
  const moved = new Map(functions.map(({ at }, place) => [imported + at, imported + place]));
  /** @type {(index: number) => Buffer} */
  const renumber = (index) => leb128(moved.get(index) ?? index);

  /** @type {(id: number, bytes: Buffer) => Buffer} */
  const rewrite = (id, bytes) => {
    if (id === SECTION.function) return list(functions.map(({ at }) => leb128(typeOf[at])));
    if (id === SECTION.code) return list(functions.map(({ body }) => sized(body.replaced(renumber))));
    return readSection(id, bytes).replaced(renumber);
  };
  const sorted = Buffer.concat([module.subarray(0, HEADER_BYTES), ...sections.flatMap(({ id, bytes }) => [Buffer.of(id), sized(rewrite(id, bytes))])]);
  if (!WebAssembly.validate(sorted)) throw new Error('web/reorder.mjs has made an invalid module');
  return sorted;
}
