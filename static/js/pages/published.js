// Runs before the script of a page with runs in a published folder. Python loads when a recording does not suffice.
import { useRecordingsAndPython } from "../published/published-page.js";

useRecordingsAndPython();
