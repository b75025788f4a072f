/** A model with a type that is too large to enumerate. */
export const model = `model Plans
type Plan = Map<1..40, Option<Bool>>
message Planned { plan: Plan } from Planner to Planner
network set
process Planner as planner {
  durable seen: Bool = False
  action publish(plan in Plan) when plan[1] = None { send Planned { plan } to self }
  action see when ∃ plan ∈ Plan: sent(Planned { plan } from self) ∧ plan[7] = Some(True) { seen := True }
}
`;
