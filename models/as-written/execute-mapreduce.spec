/// A MapReduce job as written in Day 49, "Implementation example" (see docs/sources.md). The map, shuffle and reduce phases
/// run in sequence, and each is awaited with `?`. The first error therefore ends the job, although the article promises
/// recovery by retrying tasks (line 1145). The order of the phases is safe, and no partial result is returned.
///
/// Line numbers refer to that article. Each `.await` ends a step. The phases only delegate to an engine whose code the source
/// omits, so the model assumes that the engine reports an error without retrying.
model ExecuteMapReduce
  cites "Day 49: 高级分布式系统语义分析", "execute_mapreduce"

/// The number of transient errors, such as the failure of a worker.
param Errors = 1
/// False: the code as written. True: the fixed version, which retries a phase that fails.
param Retry = False

type Phase = MapPhase | ShufflePhase | ReducePhase

state errors: 0..Errors = 0

process Job as job {
  volatile completed: Seq<Phase, 3> = []  // execute_mapreduce, lines 398, 401 and 404: the results
  volatile outcome: Pending | Ok | Err = Pending

  task executeMapReduce {
    step map {
      pick works in Bool where works ∨ errors < Errors  // execute_map_phase, line 591: Ok or Err
      complete(MapPhase, works)  // execute_mapreduce, line 398
      // execute_mapreduce, line 398: `?` returns. Fix 1 of 3: retry.
      if ¬works ∧ Retry { goto map }
      if ¬works { outcome := Err; goto done }  // execute_mapreduce, line 398
    }
    step shuffle {
      pick works in Bool where works ∨ errors < Errors  // shuffle_data, line 595: Ok or Err
      complete(ShufflePhase, works)  // execute_mapreduce, line 401
      // execute_mapreduce, line 401: `?` returns. Fix 2 of 3: retry.
      if ¬works ∧ Retry { goto shuffle }
      if ¬works { outcome := Err; goto done }  // execute_mapreduce, line 401
    }
    step reduce {
      pick works in Bool where works ∨ errors < Errors  // execute_reduce_phase, line 599: Ok or Err
      complete(ReducePhase, works)  // execute_mapreduce, line 404
      // execute_mapreduce, line 404: `?` returns. Fix 3 of 3: retry.
      if ¬works ∧ Retry { goto reduce }
      outcome := if works then Ok else Err  // execute_mapreduce, lines 404 and 406
    }
  }

  procedure complete(phase: Phase, works: Bool) { if works { append phase to completed } else { errors += 1 } }
}

/// Line 1145: a job recovers from faults by retrying its tasks.
invariant SurvivesErrors: job.outcome ≠ Err
/// A result is returned only after all phases have succeeded, once each and in order.
invariant CompleteResult: job.outcome = Ok → job.completed = [MapPhase, ShufflePhase, ReducePhase]
fair weak Job
property Ends: ◇ job.outcome ≠ Pending
terminal when job at done

/// The intended behaviour without errors.
run succeeds {
  job.map with { works: True }
  job.shuffle with { works: True }
  job.reduce with { works: True }
  expect job.outcome = Ok
}

check default { } expect violates SurvivesErrors
/// What the code does guarantee.
check noPartialResult { } checks CompleteResult, Ends expect holds
check twin { Retry = True, Errors = 2 } expect holds
