// For test_page_interventions.py: reads the interventions of each run, and writes the parts and the role of each.
import { json } from "node:stream/consumers";

import { continuesFault, parseIntervention, roleOf } from "../../static/js/text/intervention-text.js";

const runs = await json(process.stdin);
const answers = runs.map((all) =>
  all.map((text) => ({
    parts: parseIntervention(text),
    role: roleOf(text, all),
    continues: continuesFault(text, all),
  })),
);
console.log(JSON.stringify(answers));
