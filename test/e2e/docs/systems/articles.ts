/** The five articles of `models/README.md`, with the first line of each section that the table of systems cites. */
const articles = {
  day49: {
    name: "Day 49",
    sections: [
      [14, "Core goals"],
      [21, "Definitions"],
      [63, "Implementation example"],
      [1113, "Performance"],
      [1163, "Safety and security"],
      [1236, "Transaction implementation"],
      [1297, "Consensus implementation"],
      [1361, "Storage implementation"],
      [1437, "Economic value"],
      [1488, "Roadmap"],
    ],
  },
  analysis: {
    name: "Systems Analysis",
    sections: [
      [37, "Definition"],
      [73, "Fault tolerance"],
      [88, "CAP theorem"],
      [116, "Consensus algorithms"],
      [180, "Two-phase commit"],
      [239, "Formal analysis"],
      [281, "Distributed key-value store"],
      [347, "Distributed lock"],
      [412, "Distributed counter"],
      [495, "Async streams"],
      [545, "Edge computing"],
      [608, "Relation to security"],
    ],
  },
  theory: {
    name: "Systems Theory",
    sections: [
      [40, "§1.2"],
      [53, "§2.1"],
      [214, "§2.2"],
      [414, "§3.1"],
      [543, "§3.2"],
      [689, "§4.1"],
      [901, "§5.1"],
      [1100, "§5.2"],
    ],
  },
  architecture: {
    name: "Architecture Theory",
    sections: [
      [12, "§1.1"],
      [32, "§1.2"],
      [38, "§2.1"],
      [54, "§2.2"],
      [65, "§3.1"],
      [76, "§3.2"],
      [89, "§4.1"],
      [626, "§4.2"],
      [1175, "§5.1"],
      [1191, "§5.2"],
      [1207, "§5.3"],
      [1223, "§6"],
    ],
  },
  rust: {
    name: "Rust Analysis",
    sections: [
      [47, "Consistency protocols"],
      [570, "Distributed type system"],
      [763, "Fault tolerance"],
      [1025, "Theoretical framework"],
      [1041, "Applications"],
    ],
  },
} as const;

/** The lines that describe a topic, by article. */
export type Lines = { readonly [Article in keyof typeof articles]?: readonly number[] };

/** Returns one citation for each section, such as `Systems Theory, §3.2 (543, 559)`. */
export function citations(lines: Lines): readonly string[] {
  const bySection = new Map<string, number[]>();
  for (const [article, numbers] of Object.entries(lines)) {
    const { name, sections } = articles[article as keyof typeof articles];
    for (const line of numbers) {
      const title = `${name}, ${sections.findLast(([first]) => first <= line)![1]}`;
      bySection.set(title, [...(bySection.get(title) ?? []), line]);
    }
  }
  return Array.from(bySection, ([title, numbers]) => `${title} (${numbers.join(", ")})`);
}
