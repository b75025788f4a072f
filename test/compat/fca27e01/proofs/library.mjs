import { prove } from "lockstep";

const { verdict, claims, scope, report } = await prove("mutex-proof.spec", { only: ["Exclusive"], search: false, seed: 1 });
console.log(JSON.stringify({ verdict, claims: claims.map(({ name }) => name).sort(), arbitrary: scope.arbitrary, report }));
