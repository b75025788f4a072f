/**
 * Writes small random models in which each node passes through three stages, by means of actions, messages, timers or
 * tasks. `«flawed|sound»` marks one flaw in the system, or one in each formula. A claim that is false only because of
 * that flaw is nearly provable, so a small mistake in the prover is enough to prove it.
 */
import type { Dice } from "../../../fuzz/soundness/dice.ts";
import { sideOf } from "../support.ts";

const marks = /«[^»]*»/g;
const propertyCount = 4;

/** Declarations of the model, of the nodes and of the hub. */
interface Part {
  readonly top?: string;
  readonly node?: string;
  readonly hub?: string;
}

/** A node's move to the next stage. `id` keeps the names of two moves apart. */
interface Move {
  readonly id: number;
  readonly ready: string;
  readonly advance: string;
}

class Writer {
  readonly #dice: Dice;
  readonly #stages: readonly [string, string, string];
  /** What the parts written so far offer to the later ones. */
  readonly #atoms = ["light"];
  readonly #ranks = ["light", "¬light"];
  readonly #faults = ["crash", "pause", "restart"];

  constructor(dice: Dice) {
    this.#dice = dice;
    this.#stages = dice.chance(50) ? ["0", "1", "2"] : ["Idle", "Waiting", "Served"];
  }

  #one<Form extends string | Part>(...forms: readonly (Form | (() => Form))[]): Form {
    const form = this.#dice.one(forms);
    return typeof form === "function" ? form() : form;
  }

  #fair(): string {
    return this.#one("fair weak", "fair weak", "fair strong");
  }

  #plain({ id, ready, advance }: Move): Part {
    this.#atoms.push(`enabled(p.go${id})`);
    return { node: `action go${id} when ${ready} { ${advance} }`, top: `${this.#fair()} go${id}` };
  }

  #local({ id, ready, advance }: Move): Part {
    const [go, fair] = [`go${id}`, this.#fair()];
    const action = (guard = "", body = advance, parameter = "") =>
      `action ${go}${parameter} when ${ready}${guard} { ${body} }`;
    const spin = `action spin${id} { light := ¬light }`;
    const top = `${fair} ${go}`;
    return this.#one<Part>(
      { node: action(), top: `${top}« when ${this.#one("mode = Slow", "N < 3", "mode = Fast and N < 3")}|»` },
      { node: action(`« ∧ ${this.#one("N < 3", "N > 1", "¬light", "(∀ q ∈ Node: q.x = x)")}|»`), top },
      { node: action(this.#one("« ∧ light| bound light»", "« ∧ N < 3|» bound N < 3")), top },
      { node: action("", `«x := x|${advance}»`), top },
      { node: action("", `«assert N < 3, "too many nodes"; |»${advance}`), top },
      {
        node: `${action()}\n${spin}`,
        top: `${fair} «${this.#one("Node", "model", `(${go} | spin${id}) as Both${id}`)}|${go}»`,
      },
      { node: action(" ∧ light"), top: `${spin}\nfair weak spin${id}\nfair «weak|strong» ${go}` },
      {
        node: action(` ∧ enabled(look${id})`),
        top: `action look${id} «when|bound» light { }\n${spin}\nfair weak ${go}`,
      },
      {
        node: action("", `if wins { ${advance} } else { light := ¬light }`, "(wins in Bool)"),
        top: `${top}«| for each wins»`,
      },
      { node: action("", advance, "(side in «{light}|Bool»)"), top: `${spin}\nfair weak ${go} for each side` },
      { node: action("", `pick wins in Bool; if wins { ${advance} }« else { light := ¬light }|»`), top },
      {
        hub: `action ${go}(p in Node) { light := ¬light; if p.${ready} { p.${advance} } }`,
        top: `${top}«| for each p»`,
      },
      {
        node: `task work${id} { step wait${id} when ${ready} { }  step ${go} { if «light ∧ |»${ready} { ${advance} }; goto wait${id} } }`,
        top: `${top}, wait${id}`,
      },
    );
  }

  #timed({ id, ready, advance }: Move): Part {
    const timer = `alarm${id}`;
    this.#faults.push("drift");
    this.#atoms.push(`expired(p.${timer})`);
    return {
      node: `${this.#one("durable", "volatile")} timer ${timer}: 0..1
action wind${id} when ${ready}«| ∧ ${timer} = None» { start ${timer} }
${this.#one("", "urgent ")}action go${id} when ${ready} ∧ expired(${timer})${this.#one("", "« ∧ light|»")} { ${advance} }`,
      hub: this.#one("", `«urgent |»action idle${id} { }`),
      top: `fair weak wind${id}, go${id}`,
    };
  }

  #network(...messages: readonly string[]): string {
    this.#faults.push("loss", "duplication", "duplication", "partition", "disconnect");
    this.#atoms.push(...messages.map((name) => `inFlight(${name})`));
    this.#ranks.push(...messages.flatMap((name) => [`copies(${name})`, `1 - copies(${name})`]));
    const capacity = this.#one("C«| each»", "C«| each»", "C each", "C");
    const overflow = this.#one("drop", "drop", "block", "block", "block", "bound");
    return `network ${this.#dice.chance(12) ? "fifo" : "unordered"} capacity ${capacity} overflow ${overflow} carries ${messages.join(", ")}`;
  }

  #told({ id, ready, advance }: Move): Part {
    const [go, other] = [`Go${id}`, `Other${id}`];
    const sending = this.#one(
      `send ${go} to p`,
      `send ${other} to p; send ${go} to p`,
      `«send ${other} to p; |»send ${go} to p`,
      `broadcast ${go}`,
      `«for q in Node { send ${go} to q }|send ${go} to p»`,
      `for k in 1..«2|1» { send ${go} to p }`,
    );
    return {
      hub: `action tell${id}(p in Node) ${this.#one("", `when p.${ready} `)}{ ${sending} }`,
      node: `on ${go} { if ${ready} { ${advance} } }\non ${other} { }`,
      top: `message ${go} from Hub to Node
message ${other} from Hub to Node
${this.#network(go, other)}
${this.#fair()} tell${id}«| for each p»
${this.#fair()} ${this.#one(`deliver ${go}«| for each to»`, `Node.on ${go}`)}
fair weak deliver ${other} for each to`,
    };
  }

  #asked({ id, ready, advance }: Move): Part {
    const [ask, go] = [`Ask${id}`, `Go${id}`];
    const answer = this.#one(`reply ${go}`, `reply ${go}«; reply ${go}|»`, `if p.${ready} { p.${advance} }`);
    return {
      node: `action ask${id} ${this.#one("", `when ${ready} `)}{ send ${ask} to hub }\non ${go} { if ${ready} { ${advance} } }`,
      hub: `on ${ask} from p { ${answer} }`,
      top: `message ${ask} from Node to Hub
message ${go} from Hub to Node
${this.#network(ask, go)}
${this.#fair()} ask${id}, Node.on ${go}
${this.#fair()} deliver ${ask}«| for each from»`,
    };
  }

  #announced({ id, ready, advance }: Move): Part {
    const sent = `sent(Go${id} to self)`;
    const waiting = this.#one(`when ${ready} ∧ ${sent} { ${advance} }`, `when ${ready} { if ${sent} { ${advance} } }`);
    const hasHandler = this.#dice.chance(35);
    if (this.#dice.chance(30)) this.#atoms.push(`sent(Go${id} to p)`);
    return {
      hub: `action tell${id} { broadcast Go${id} }`,
      node: hasHandler ? `on Go${id} when ${ready} { ${advance} }` : `action go${id} ${waiting}`,
      top: `message Go${id} from Hub to Node
network set carries Go${id}
«fault byzantine { of: Hub, atOnce: 1 }|»
${this.#fair()} tell${id}, ${hasHandler ? `Node.on Go${id}` : `go${id}`}`,
    };
  }

  #fault(): string {
    const fault = this.#dice.one(this.#faults);
    const repair = { crash: "restart", pause: "resume", partition: "heal" }[fault];
    const budget = repair ? "«any|1»" : this.#one("«any|1»", "«1|0»");
    return `fault ${fault} { total: ${budget} }${repair ? `\n«|fair weak ${repair}»` : ""}`;
  }

  #disturbance(): Part {
    const [first, second, last] = this.#stages;
    const stage = () => this.#dice.one(this.#stages);
    return this.#one<Part>(
      { node: `action back when x = «${second}|${last}» { x := ${first} }` },
      { node: `action back «|when ¬light» { x := ${stage()}; light := True }` },
      { node: `action back «|bound ¬light» { x := ${stage()}; light := True }` },
      { hub: `action copy(p in Node, q in Node) «|when q.x = ${last}» { p.x := q.x }` },
      { hub: "action flip { light := ¬light }", top: this.#one("", "fair weak flip", "constraint ¬light") },
      { top: `lemma Dark: ${this.#one("¬light", `∀ p ∈ Node: light → p.x ≠ ${stage()}`)}` },
    );
  }

  #atom(): string {
    const test = `${this.#one("=", "≠")} ${this.#dice.one(this.#stages)}`;
    const other = `${this.#one("", "¬")}${this.#dice.one(this.#atoms)}`;
    return `(${this.#one(`p.x ${test}`, `p.x ${test}`, `${this.#one("∀", "∃")} o ∈ Node: o.x ${test}`, other, other)})`;
  }

  /** A formula about the node `p`. Only one path through it is marked. */
  #formula(depth: number): string {
    const [first, second, last] = this.#stages;
    const [atom, goal] = [this.#atom(), this.#dice.chance(70) ? `(p.x = ${last})` : this.#atom()];
    if (depth === 0)
      return `(${this.#one(
        `«◇ □|□ ◇» ${atom}`,
        `«|◇ »□ ${goal}`,
        `◇ «${atom}|${goal}»`,
        `«${atom}|p.x = ${second}» ⇝ ${goal}`,
        `${atom} ⇝ «□ |»${atom}`,
        `«□ ◇|◇ □» ${atom} → ◇ □ ${atom}`,
        `${atom} ∧ «◇ |»□ ${goal} → □ ◇ ${atom}`,
        `p.x = ${first} ⇝ «□ |»◇ p.x ≠ ${last}`,
        `◇ ${goal} ∧ ◇ «□ |»${atom}`,
        `stays(«${atom}|${goal}»)`,
        `reaches(p, «${first}|${last}»)`,
        `«|◇ »□ ${this.#one("∀", "∃")} v ∈ {p.x}: ◇ □ p.x = v`,
        `«|◇ »∃ v ∈ {p.x}: ◇ □ p.x = v`,
        `let v = p.x in □ ◇ (p.x = v«| ∨ ${goal}»)`,
        `◇ (${goal} ∨ [False][«if ${atom} then 7 else 1|1»])`,
      )})`;
    const marked = this.#formula(depth - 1);
    const other = () => sideOf(this.#formula(0), this.#dice.chance(50));
    const name = `q${depth}`;
    return `(${this.#one(
      () => `${this.#one("□", "◇", `${atom} →`, `${atom} ⇝`)} ${marked}`,
      () => `${other()} ${this.#one("∧", "∨", "→", "<=>")} ${marked}`,
      () => `${marked} ${this.#one("∧", "∨", "<=>")} ¬${other()}`,
      () => `if ${atom} then ${marked} else ${other()}`,
      () => `${this.#one("∀", "∃")} ${name} ∈ { r for r in Node where r.x = p.x }: ${marked.replace(/\bp\b/g, name)}`,
    )})`;
  }

  #rank(hasWitness: boolean): string {
    const test = `${this.#one("=", "≠")} ${this.#dice.one(this.#stages)}`;
    return this.#one(
      this.#dice.one(this.#ranks),
      `{ q for q in Node where q.x ${test} }`,
      `{ q: (q.x ${test}, light) for q in Node }`,
      `(if ${hasWitness ? `p.x ${test}` : "light"} then ${this.#one("-1", "1", "N")} else 0)`,
    );
  }

  #system(mayCycle: boolean): string {
    const [dice, stages] = [this.#dice, this.#stages];
    const hardest = dice.between(0, 1);
    const parts = [0, 1].map((id) => {
      const move = { id, ready: `x = ${stages[id]}`, advance: `x := ${stages[id + 1]}` };
      const hard = [this.#local, this.#local, this.#local, this.#timed, this.#told, this.#asked, this.#announced];
      return (id === hardest ? dice.one(hard) : dice.chance(15) ? this.#local : this.#plain).call(this, move);
    });
    if (dice.chance(35)) parts.push({ top: this.#fault() });
    if (dice.chance(35)) parts.push(this.#disturbance());
    if (mayCycle) parts.push({ node: `action again when x = ${stages[2]} { x := ${stages[0]} }` });
    const all = (place: keyof Part) => parts.flatMap((part) => part[place] || []).join("\n");
    return `model Random
param N = 2
param C = 2
type Mode = Fast | Slow
param mode: Mode = Fast
type Stage = ${stages[0] === "0" ? "0..2" : stages.join(" | ")}
state light: Bool = False
process Node as n[1..N] {\nshared x: Stage ${dice.chance(80) ? `= ${stages[0]}` : "in Stage"}\n${all("node")}\n}
process Hub as hub {\n${all("hub")}\n}
${all("top")}
terminal when ${dice.chance(10) ? "«N < 3 ∧ |»" : ""}∀ p ∈ Node: p.x = ${stages[2]}
define stays(condition: Bool) = condition ⇝ □ condition
define reaches(p: Node, stage: Stage) = □ ◇ p.x = stage`;
  }

  #claims(): string {
    const claims = Array.from({ length: propertyCount }, (_, at) => {
      const isUniversal = this.#dice.chance(85);
      const formula =
        at === 0
          ? `${this.#one("◇", "□ ◇", "◇ □")} p.x = ${this.#stages[2]}`
          : `initially${this.#formula(this.#dice.between(0, at - 1))}`;
      const ranks = Array.from({ length: this.#dice.one([0, 0, 0, 1, 2]) }, () => this.#rank(isUniversal));
      return {
        property: `property Live${at}: ${isUniversal ? "∀" : "∃"} p ∈ Node: ${formula}`,
        clause: `  proves Live${at}${ranks.length > 0 ? ` decreases ${ranks.join(", ")}` : ""}`,
      };
    });
    return [
      ...claims.map(({ property }) => property),
      "proof default { } proves deadlock",
      ...claims.map(({ clause }) => clause),
    ].join("\n");
  }

  model(): string {
    const isFormulaFlawed = this.#dice.chance(30);
    // Many formulas differ only in behaviours that never stop.
    const [system, claims] = [this.#system(isFormulaFlawed && this.#dice.chance(40)), this.#claims()];
    if (isFormulaFlawed) return `${sideOf(system, true)}\n${claims}`;
    const { index } = this.#dice.one([...system.matchAll(marks)]);
    const flawed = system.replace(marks, (mark, at) => (at === index ? mark : sideOf(mark, this.#dice.chance(90))));
    return `${flawed}\n${sideOf(claims, true)}`;
  }
}

export const writeProgressModel = (dice: Dice): string => new Writer(dice).model();
