// Finds the differences between two listings of the SDK that can break a program.
//
// A listing is expanded into facts about paths, such as `Iris.send(0).text: string` or `Page.more: required`. So a type
// may be renamed or split inside the SDK, as long as programs see the same.
import { createRequire } from 'node:module';
import { COMPILER_OPTIONS } from '../interface.mjs';

// The project's own compiler has no interface for JavaScript, but the one of API Extractor has.
const ts = createRequire(createRequire(import.meta.url).resolve('@microsoft/api-extractor'))('typescript');
const { options } = ts.convertCompilerOptionsFromJson(COMPILER_OPTIONS, '.');

/** Returns the facts of each listing, as a map from paths to sets. */
export function factsOf(listings) {
  const texts = new Map(listings.map((listing, at) => [`/listing${at}.d.ts`, `${listing.split(/^```.*$/m)[1]}\nexport {};`]));
  const host = ts.createCompilerHost(options);
  host.readFile = (name) => texts.get(name) ?? ts.sys.readFile(name);
  const program = ts.createProgram([...texts.keys()], options, host);
  return [...texts.keys()].map((name) => new Expansion(program, program.getSourceFile(name)).facts);
}

/** Returns the facts of a release that no longer hold. The type `any` allows everything at and below its path. */
export function removals(released, present) {
  const untyped = [...present].filter(([, facts]) => facts.has('any')).map(([path]) => path);
  const isUntyped = (path) => untyped.some((start) => path === start || path.startsWith(`${start}.`));
  return differences(released, present, (path) => !isUntyped(path));
}

/** Returns the new facts that a program of the release cannot ignore: further values, and required fields or arguments. */
export function obligations(released, present) {
  const parentOf = (path) => path.replace(/(\.[^.(<]+|\(\d+\))$/, '');
  return differences(present, released, (path, fact) => released.has(path) || (fact === 'required' && released.has(parentOf(path))));
}

function differences(one, other, counts) {
  const missing = (path, facts) => [...facts].filter((fact) => !other.get(path)?.has(fact) && counts(path, fact));
  return [...one].flatMap(([path, facts]) => missing(path, facts).map((fact) => `${path}: ${fact}`));
}

class Expansion {
  facts = new Map();
  #program;
  #checker;

  constructor(program, file) {
    this.#program = program;
    this.#checker = program.getTypeChecker();
    for (const exported of this.#checker.getExportsOfModule(this.#checker.getSymbolAtLocation(file))) {
      const symbol = exported.flags & ts.SymbolFlags.Alias ? this.#checker.getAliasedSymbol(exported) : exported;
      if (symbol.flags & ts.SymbolFlags.Class) this.#class(exported.name, symbol);
      else if (symbol.flags & ts.SymbolFlags.Type) this.#type(exported.name, this.#checker.getDeclaredTypeOfSymbol(symbol));
      else this.#type(exported.name, this.#checker.getTypeOfSymbol(symbol));
    }
  }

  #add(path, fact) {
    this.facts.set(path, (this.facts.get(path) ?? new Set()).add(fact));
  }

  /** Records no member as required, because programs do not write values of a class. */
  #class(path, symbol) {
    const statics = this.#checker.getTypeOfSymbol(symbol);
    const members = [this.#checker.getDeclaredTypeOfSymbol(symbol), statics].flatMap((type) => type.getProperties());
    for (const member of members) this.#type(`${path}.${member.name}`, this.#checker.getTypeOfSymbol(member));
    // The other constructors are private, or their classes are exported only as types.
    if (path === 'IrisError') for (const signature of statics.getConstructSignatures()) this.#signature(path, signature);
  }

  #type(path, type) {
    if (type.isUnion()) {
      for (const variant of type.types) this.#type(path, variant);
    } else if (this.#isNamed(type)) {
      this.#add(path, type.symbol.name);
      const parameters = type.objectFlags & ts.ObjectFlags.Reference ? type.target.typeParameters : [];
      for (const at of (parameters ?? []).keys()) this.#type(`${path}<${at}>`, this.#checker.getTypeArguments(type)[at]);
    } else if (type.isIntersection() || type.flags & ts.TypeFlags.Object) {
      this.#object(path, type);
    } else {
      this.#add(path, this.#checker.typeToString(type));
    }
  }

  /** Returns true for classes and for the interfaces of the platform, which are not expanded where they are used. */
  #isNamed({ symbol }) {
    if (!symbol || !(symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface))) return false;
    return symbol.flags & ts.SymbolFlags.Class || this.#program.isSourceFileDefaultLibrary(symbol.declarations[0].getSourceFile());
  }

  #object(path, type) {
    this.#add(path, 'object');
    for (const signature of type.getCallSignatures()) this.#signature(path, signature);
    for (const field of type.getProperties()) {
      this.#add(`${path}.${field.name}`, field.flags & ts.SymbolFlags.Optional ? 'optional' : 'required');
      this.#type(`${path}.${field.name}`, this.#checker.getTypeOfSymbol(field));
    }
  }

  #signature(path, signature) {
    for (const [at, parameter] of signature.parameters.entries()) {
      this.#add(`${path}(${at})`, this.#checker.isOptionalParameter(parameter.valueDeclaration) ? 'optional' : 'required');
      this.#type(`${path}(${at})`, this.#checker.getTypeOfSymbol(parameter));
    }
    this.#type(`${path}()`, signature.getReturnType());
  }
}
