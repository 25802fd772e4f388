// The pages that have only text.
import { listenForImports } from "../import/drop-and-paste.js";

listenForImports(document);
