/**
 * Generates the search for an orbit's canonical representative: the smallest of the images in which members are ordered
 * by colour. Ties between members of one colour are broken by trying each in turn, except for members whose swap leaves
 * the state unchanged. This is individualization and refinement, as in McKay, "Practical graph isomorphism" (1981).
 * Colours do not depend on names, so all images of a state get the same representative.
 */
import { packWords } from "../code/packing.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import { countedLoop, sameCells } from "../code/values.ts";
import { type Code, call, global, i32, i64, local, memory, ret } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";
import { type Colouring, roundCode } from "./colours.ts";
import { writeStateImage } from "./images.ts";
import type { Members, NumberedSort } from "./members.ts";
import { defineMix, fastMix } from "./mix.ts";

/** The maximum number of images to compare. Beyond it, the result is some image, which may not be canonical. */
const maxImages = 5040;

const marked = 0x6d61726b;

interface CompiledSearch {
  /** () → (). Replaces the words at `tail` with those of the representative. */
  readonly index: number;
  readonly gaveUp: number;
  /** The address of the renaming that produced the representative. */
  readonly list: number;
}

/** `state` is the address of the successor's cells. */
export function defineSearch(unit: Compilation, members: Members, state: number): CompiledSearch {
  const slowMix = unit.features.fastColours ? undefined : defineMix(unit.module);
  const mixIn: Colouring["mixIn"] = slowMix === undefined ? fastMix : () => (hash, item) => call(slowMix, hash, item);
  return new CanonicalSearch(unit, members, state, mixIn).define();
}

class CanonicalSearch {
  readonly #unit: Compilation;
  readonly #members: Members;
  readonly #state: number;
  readonly #colouring: Colouring;
  /**
   * The size in bytes of one level of the search tree:
   *
   *     | colour of each member (i64) ... | the member individualized at this level |
   */
  readonly #stride: number;
  /**
   * Addresses of the current renaming, each member's twin class, the stack of levels, and the levels that led to the
   * smallest image.
   */
  readonly #list: number;
  readonly #twins: number;
  readonly #levels: number;
  readonly #bestLevels: number;
  readonly #image: number;
  readonly #candidate: number;
  readonly #best: number;
  readonly #bestList: number;
  /** The indices of globals. */
  readonly #leaves: number;
  readonly #gaveUp: number;
  /** The level to backtrack to, or 0. */
  readonly #backTo: number;

  constructor(unit: Compilation, members: Members, state: number, mixIn: Colouring["mixIn"]) {
    this.#unit = unit;
    this.#members = members;
    this.#state = state;
    const { module, area, plan, runtime } = unit;
    const take = (bytes: number): number => runtime.frame + area.take(bytes);
    const renamed = members.renamed.reduce((sum, { count: size }) => sum + size, 0);
    this.#colouring = {
      members,
      level: module.global("i32"),
      sums: take(8 * members.count),
      mixIn,
    };
    this.#list = take(4 * members.count);
    this.#twins = take(4 * members.count);
    this.#stride = 8 * members.count + 8;
    this.#levels = take(this.#stride * (renamed + 1));
    this.#bestLevels = take(this.#stride * (renamed + 1));
    this.#image = take(4 * plan.cellCount);
    this.#candidate = take(4 * plan.wordCount);
    this.#best = take(4 * plan.wordCount);
    this.#bestList = take(4 * members.count);
    this.#leaves = module.global("i32");
    this.#gaveUp = module.global("i32");
    this.#backTo = module.global("i32");
  }

  define(): CompiledSearch {
    const image = this.#defineImage();
    const refine = this.#defineRefine();
    const leaf = this.#defineLeaf(image);
    const descend = this.#defineDescend(refine, leaf);
    const routine = this.#routine("representative");
    const { members } = this;
    routine.finish([
      this.#start(routine),
      call(refine),
      members.renamed.map((sort) => this.#findTwins(routine, sort, image)),
      call(descend, i32.const(this.#levels)),
      memory.copy(global.get(this.#unit.runtime.tail), i32.const(this.#best), i32.const(4 * this.#unit.plan.wordCount)),
    ]);
    return { index: routine.builder.index, gaveUp: this.#gaveUp, list: this.#bestList };
  }

  get members(): Members {
    return this.#members;
  }

  #routine(name: string, parameters: readonly "i32"[] = []): Routine {
    return new Routine(this.#unit, this.#unit.module.function(name, parameters));
  }

  /** Starts with the identity renaming, and gives each member the colour of its sort. */
  #start(routine: Routine): Code {
    const { members } = this;
    return [
      global.set(this.#leaves, i32.const(0)),
      global.set(this.#backTo, i32.const(0)),
      global.set(this.#colouring.level, i32.const(this.#levels)),
      countedLoop(routine, i32.const(0), i32.const(members.count), (member) => [
        i32.store(i32.shl(member, i32.const(2)), member, this.#list),
        i32.store(i32.shl(member, i32.const(2)), member, this.#twins),
        i64.store(i32.shl(member, i32.const(3)), i64.extendU(i32.add(member, i32.const(1))), this.#levels),
      ]),
      members.renamed.map(({ first, count: size }, at) =>
        countedLoop(routine, i32.const(first), i32.const(first + size), (member) =>
          i64.store(i32.shl(member, i32.const(3)), i64.const(-1 - at), this.#levels),
        ),
      ),
    ];
  }

  /** Generates () → (), which writes the state's image under the renaming in `list`. */
  #defineImage(): number {
    const routine = this.#routine("image");
    const code = writeStateImage(routine, { members: this.members, list: this.#list }, this.#state, this.#image);
    routine.finish(code, [0x00]);
    return routine.builder.index;
  }

  /** Generates () → (), which runs refinement rounds until the number of colours stops growing. */
  #defineRefine(): number {
    const round = this.#routine("round");
    round.finish(roundCode(round, this.#colouring, this.#state), [0x00]);
    const routine = this.#routine("refine");
    const [before, after] = [routine.local(), routine.local()];
    const again = new Label("again");
    routine.finish([
      local.set(after, this.#countColours(routine)),
      loop(again, [
        local.set(before, local.get(after)),
        // Every member already has its own colour.
        when(i32.eq(local.get(before), i32.const(this.#renamed)), ret()),
        call(round.builder.index),
        local.set(after, this.#countColours(routine)),
        jumpIf(i32.gtU(local.get(after), local.get(before)), again),
      ]),
    ]);
    return routine.builder.index;
  }

  get #renamed(): number {
    return this.members.renamed.reduce((sum, { count: size }) => sum + size, 0);
  }

  #colour(member: Code, level: Code = global.get(this.#colouring.level)): Code {
    return i64.load(i32.add(level, i32.shl(member, i32.const(3))));
  }

  /** Counts the distinct colours within each sort, and sums the counts. */
  #countColours(routine: Routine): Code {
    const [sum, isNew] = [routine.local(), routine.local()];
    const sorts = this.members.renamed.map(({ first, count: size }) =>
      countedLoop(routine, i32.const(first), i32.const(first + size), (member) => [
        local.set(isNew, i32.const(1)),
        countedLoop(routine, i32.const(first), member, (other) =>
          when(i64.eq(this.#colour(other), this.#colour(member)), local.set(isNew, i32.const(0))),
        ),
        local.set(sum, i32.add(local.get(sum), local.get(isNew))),
      ]),
    );
    return [local.set(sum, i32.const(0)), sorts, local.get(sum)];
  }

  /**
   * Fills `twins`: for each member, the first member of the same colour with which it can be swapped without changing
   * the state.
   */
  #findTwins(routine: Routine, { first, count: size }: NumberedSort, image: number): Code {
    const at = (member: Code): Code => i32.shl(member, i32.const(2));
    const { cellCount } = this.#unit.plan;
    const addressAt = (offset: number) => ({ base: i32.const(0), offset });
    return countedLoop(routine, i32.const(first), i32.const(first + size), (member) => {
      const found = new Label("found");
      return block(
        found,
        countedLoop(routine, i32.const(first), member, (other) =>
          when(
            i32.and(i64.eq(this.#colour(other), this.#colour(member)), i32.eq(i32.load(at(other), this.#twins), other)),
            [
              i32.store(at(member), other, this.#list),
              i32.store(at(other), member, this.#list),
              call(image),
              i32.store(at(member), member, this.#list),
              i32.store(at(other), other, this.#list),
              when(sameCells(routine, addressAt(this.#image), addressAt(this.#state), cellCount), [
                i32.store(at(member), other, this.#twins),
                jump(found),
              ]),
            ],
          ),
        ),
      );
    });
  }

  /**
   * Generates (level: i32) → (), which orders the members by colour and keeps the image if it is the smallest so far.
   */
  #defineLeaf(image: number): number {
    const routine = this.#routine("leaf", ["i32"]);
    const { plan } = this.#unit;
    const [rank, at, less] = [routine.local(), routine.local(), routine.local()];
    const cells = new Set(Array.from({ length: plan.cellCount }, (_none, cell) => cell));
    const colour = (member: Code): Code => this.#colour(member, local.get(0));
    const order = this.members.renamed.map(({ first, count: size }) =>
      countedLoop(routine, i32.const(first), i32.const(first + size), (member) => [
        local.set(rank, i32.const(first)),
        countedLoop(routine, i32.const(first), i32.const(first + size), (other) => {
          const isEarlier = i32.and(i64.eq(colour(other), colour(member)), i32.ltU(other, member));
          const comes = i32.or(i64.ltU(colour(other), colour(member)), isEarlier);
          return local.set(rank, i32.add(local.get(rank), comes));
        }),
        i32.store(i32.shl(member, i32.const(2)), local.get(rank), this.#list),
      ]),
    );
    const words = 4 * plan.wordCount;
    const [next, done] = [new Label("next"), new Label("compared")];
    const [own, other] = [i32.load(local.get(at), this.#candidate), i32.load(local.get(at), this.#best)];
    const compare = block(
      done,
      loop(next, [
        local.set(less, i32.ltU(own, other)),
        jumpIf(i32.ne(own, other), done),
        local.set(at, i32.add(local.get(at), i32.const(4))),
        jumpIf(i32.ltU(local.get(at), i32.const(words)), next),
      ]),
    );
    routine.finish([
      order,
      call(image),
      packWords(plan, i32.const(this.#image), i32.const(this.#candidate), global.get(this.#unit.runtime.tail), cells),
      local.set(less, i32.const(1)),
      local.set(at, i32.const(0)),
      when(global.get(this.#leaves), compare),
      when(local.get(less), [
        memory.copy(i32.const(this.#best), i32.const(this.#candidate), i32.const(words)),
        memory.copy(i32.const(this.#bestList), i32.const(this.#list), i32.const(4 * this.members.count)),
        memory.copy(
          i32.const(this.#bestLevels),
          i32.const(this.#levels),
          i32.sub(local.get(0), i32.const(this.#levels)),
        ),
      ]),
      when(i32.and(i32.eqz(local.get(less)), i32.eq(local.get(at), i32.const(words))), this.#backtrack(at)),
      global.set(this.#leaves, i32.add(global.get(this.#leaves), i32.const(1))),
    ]);
    return routine.builder.index;
  }

  /**
   * Automorphism pruning. Two paths led to the same image, so from the level at which they diverge, one subtree is a
   * renaming of the other. The rest of the later subtree can be skipped.
   */
  #backtrack(level: number): Code {
    const member = 8 * this.members.count;
    const diverged = new Label("parted");
    const same = new Label("same");
    const distance = this.#bestLevels - this.#levels;
    return [
      local.set(level, i32.const(this.#levels)),
      block(
        diverged,
        loop(same, [
          jumpIf(i32.geU(local.get(level), local.get(0)), diverged),
          jumpIf(i32.ne(i32.load(local.get(level), member), i32.load(local.get(level), member + distance)), diverged),
          local.set(level, i32.add(local.get(level), i32.const(this.#stride))),
          jump(same),
        ]),
      ),
      global.set(this.#backTo, local.get(level)),
    ];
  }

  /**
   * Generates (level: i32) → (), which picks the first colour whose members are not all twins and individualizes each
   * of them in turn.
   */
  #defineDescend(refine: number, leaf: number): number {
    const routine = this.#routine("descend", ["i32"]);
    const size = 8 * this.members.count;
    const best = routine.local("i64");
    const [found, start, end] = [routine.local(), routine.local(), routine.local()];
    const isSkipped = routine.local();
    const colour = (member: Code): Code => this.#colour(member, local.get(0));
    const twin = (member: Code): Code => i32.load(i32.shl(member, i32.const(2)), this.#twins);
    const choose = this.members.renamed.map(({ first, count: many }) =>
      when(
        i32.eqz(local.get(found)),
        countedLoop(routine, i32.const(first), i32.const(first + many), (member) =>
          countedLoop(routine, i32.const(first), member, (other) =>
            when(
              i32.and(i64.eq(colour(other), colour(member)), i32.ne(twin(other), twin(member))),
              when(i32.or(i32.eqz(local.get(found)), i64.ltU(colour(member), local.get(best))), [
                local.set(found, i32.const(1)),
                local.set(best, colour(member)),
                local.set(start, i32.const(first)),
                local.set(end, i32.const(first + many)),
              ]),
            ),
          ),
        ),
      ),
    );
    const below = i32.add(local.get(0), i32.const(this.#stride));
    routine.finish([
      choose,
      when(i32.eqz(local.get(found)), [call(leaf, local.get(0)), ret()]),
      countedLoop(routine, local.get(start), local.get(end), (member) =>
        when(i64.eq(colour(member), local.get(best)), [
          local.set(isSkipped, i32.const(0)),
          countedLoop(routine, local.get(start), member, (other) =>
            when(
              i32.and(i64.eq(colour(other), local.get(best)), i32.eq(twin(other), twin(member))),
              local.set(isSkipped, i32.const(1)),
            ),
          ),
          when(i32.geU(global.get(this.#leaves), i32.const(maxImages)), [
            global.set(this.#gaveUp, i32.const(1)),
            ret(),
          ]),
          when(i32.eqz(local.get(isSkipped)), [
            i32.store(local.get(0), member, size),
            memory.copy(below, local.get(0), i32.const(size)),
            i64.store(
              i32.add(below, i32.shl(member, i32.const(3))),
              this.#colouring.mixIn(routine)(local.get(best), i64.const(marked)),
            ),
            global.set(this.#colouring.level, below),
            call(refine),
            call(routine.builder.index, below),
            when(global.get(this.#backTo), [
              when(i32.ltU(global.get(this.#backTo), local.get(0)), ret()),
              global.set(this.#backTo, i32.const(0)),
            ]),
          ]),
        ]),
      ),
    ]);
    return routine.builder.index;
  }
}
