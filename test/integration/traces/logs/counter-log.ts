/** A counter model and the header of its logs, for tests of damaged and large input. */
export const model = `model Counter
param Step = 1
process Counter as c[1..2] { durable value: 0..1000 = 0
  action add { value += Step } }
`;
export const header =
  '{"trace":"lockstep/1","model":"Counter","constants":{"Step":1},"nodes":["c1","c2"],"logged":{"variables":["value"],"args":true,"msg":true,"pre":false,"faults":true},"order":["vc"]}';
