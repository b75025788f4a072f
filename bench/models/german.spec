/// Benchmark: German's directory protocol for cache coherence, without data.
use "../../test/extended/lemmas/further/german-cache.spec"

model German from GermanCache
