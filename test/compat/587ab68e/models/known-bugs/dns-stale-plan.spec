use "../dns-plans.spec"

/// The race in DynamoDB's DNS automation (`dns-plans.spec`) in October 2025. A delayed enactor overwrites a newer plan
/// with its old one. Another enactor's clean-up deletes that old plan, which leaves the endpoint without addresses.
model DnsStalePlan from DnsPlans
  cites "AWS, Amazon DynamoDB Service Disruption in Northern Virginia (US-EAST-1) Region, 2025"

process Route53 {
  /// The bug: the transaction relies on the enactor's earlier check that its plan is newer.
  replace on Apply {
    active := msg.plan
    reply Applied
  }
}

check default { } expect violates Resolves
