/** The table that compares Lockstep with Rumur. If Rumur is not installed, its cells are empty. */
import { check, count, repeated, rounded } from "../measure.js";
import { hasRumur, runRumur } from "../other-checkers.js";

const german = { file: "german", parameter: "Caches" };
const commit = { file: "two-phase-commit", parameter: "Managers" };
const models = [
  { name: "German's protocol, 4 caches", ...german, size: 4, initial: 4, symmetry: false },
  { name: "The same with 5, and symmetry", ...german, size: 5, initial: 5, symmetry: true },
  { name: "Two-phase commit, 8 managers", ...commit, size: 8, initial: 1, symmetry: false },
];

export const rumur = {
  columns: ["model", "states", "Lockstep: CPU seconds", "peak MiB", "Rumur: CPU seconds", "peak MiB", "to compile"],
  rows: models.map(({ name, file, parameter, size, initial, symmetry }) => (build, folder) => {
    const options = ["--workers", "1", "--symmetry", symmetry ? "auto" : "off", "--reduce", "off"];
    const args = [`bench/models/${file}.spec`, "--set", `${parameter}=${size}`, ...options];
    const own = repeated(3, () => check(build, args, { memory: true }));
    const other = hasRumur() ? runRumur({ file, size, symmetry }, folder) : undefined;
    // Lockstep also counts a transition for each initial state.
    const transitions = own.transitions - initial;
    if (other && (other.states !== own.states || other.transitions !== transitions))
      throw new Error(
        `${name}: Lockstep has ${own.states} states and ${transitions} transitions, but Rumur ${other.states} and ${other.transitions}`,
      );
    const cells = other ? [rounded(other.cpu), count(other.mebibytes), rounded(other.compileCpu)] : ["", "", ""];
    return { cpu: own.cpu, cells: [name, count(own.states), rounded(own.cpu), count(own.mebibytes), ...cells] };
  }),
};
