/**
 * Places a partition in the diagram: its walls, the tint of its sides, and its words. A wall is `solid` only
 * if no message passes it.
 *
 * @typedef {import("../../types.js").Partition} Partition
 * @typedef {import("./lifelines.js").Lanes} Lanes
 * @typedef {{x: number, look: "solid"|"leaky"|"holding"|"link"}} Wall `leaky`: some messages pass it;
 *   `link`: it stops the messages of one link only
 * @typedef {{left: number, right: number, group: number}} Side `group` chooses its tint
 */

import { facingLifelines, linkWall, partitionLines } from "./lifelines.js";
import { isPartial, linksBetween, listedLinks, partitionText } from "../../run/cut-links.js";

/** A message on a cut link ends just before its receiver, which shows the link.
 * @param {Lanes} lanes @param {number} from @param {number} to */
export const linkStop = ({ gap }, from, to) => to - (Math.sign(to - from) * gap) / 5;

/** The x of both ends of each link of a partial partition. @param {Lanes} lanes @param {Partition} partition */
export const linkEnds = (lanes, { groups }) =>
  listedLinks(groups, lanes.ids).map((link) => link.map((id) => lanes.column.get(id) ?? 0));

/** @param {Lanes} lanes @param {Partition} partition @returns {Wall[]} */
export function wallsOf(lanes, partition) {
  const { kind, groups, oneway } = partition;
  if (isPartial(groups, lanes.ids)) return [...new Set(linkWalls(lanes, partition))].map((x) => ({ x, look: "link" }));
  const xOf = (/** @type {string} */ id) => lanes.x.get(id) ?? 0;
  return partitionLines(lanes, groups).map((x) => {
    const leaks = oneway || groups.some((group) => group.some((id) => xOf(id) < x) && group.some((id) => xOf(id) > x));
    return { x, look: leaks ? "leaky" : kind === "hold" ? "holding" : "solid" };
  });
}

/** Where the messages of a partial partition end or wait. @param {Lanes} lanes @param {Partition} partition */
const linkWalls = (lanes, { kind, groups, oneway }) =>
  linksBetween(groups).flatMap((link) => {
    if (kind === "hold") return linkWall(lanes, link);
    const [from, to] = facingLifelines(lanes, link);
    return oneway ? linkStop(lanes, from, to) : [linkStop(lanes, from, to), linkStop(lanes, to, from)];
  });

/** Only a partition that separates all nodes in both directions has sides.
 * @param {Lanes} lanes @param {Partition} partition @returns {Side[]} */
export function sidesOf(lanes, { groups, oneway }) {
  const walls = oneway ? [] : partitionLines(lanes, groups);
  if (walls.length === 0) return [];
  const lefts = [lanes.axis, ...walls];
  const rights = [...walls, lanes.width];
  return lefts.map((left, index) => {
    const first = lanes.ids.find((id) => (lanes.x.get(id) ?? 0) > left) ?? "";
    return { left, right: rights[index], group: groups.findIndex((group) => group.includes(first)) };
  });
}

/** The labels of a partition, the best first. A long one would cover arrows, so only that of a partial partition names
 * its nodes. The walls and the tints show the sides of the others.
 * @param {Lanes} lanes @param {Partition} partition @param {(id: string) => string} title */
export function wallTexts(lanes, partition, title) {
  const { kind, groups, oneway } = partition;
  if (kind === "hold") return ["partition: messages wait"];
  if (isPartial(groups, lanes.ids)) return [title, String].map((name) => partitionText(partition, lanes.ids, name));
  return [oneway ? "one-way partition" : "partition"];
}
