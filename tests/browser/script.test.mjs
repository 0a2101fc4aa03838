/*! The class `Lightcone`, as the script of a course page uses it. */

import assert from "node:assert/strict";
import { journey, pageTest } from "./harness.mjs";
import { eventually, scene, share, step } from "./words.mjs";

const then = journey("the class");

then("a script drives a run of its own", async ({ page }) => {
  const seen = await page.evaluate(async () => {
    const { Lightcone } = (await import(new URL("lightcone.js", location.href).href));
    const run = new Lightcone("crossed-letters");
    const taken = run.step(4);
    const [event] = run.events();
    const [message] = run.messages();
    const later = run.events(2);
    const hash = run.traceHash;
    run.stepBack(2);
    run.step(2);
    const again = run.traceHash;
    const all = run.step(1e6);
    return { taken, event, message, later, hash, again, all, ended: run.ended, turn: run.turn, nodes: run.nodes(), claims: run.claims() };
  });
  assert.equal(seen.taken, 4);
  assert.deepEqual(seen.nodes, [{ id: 0, name: "alice" }, { id: 1, name: "bob" }]);
  const names = ["id", "node", "kind", "true_ns", "wall_ns", "monotonic_ns", "lamport", "vector", "hlc", "causes", "message", "label"];
  assert.deepEqual(Object.keys(seen.event), names);
  assert.equal(typeof seen.event.true_ns, "number", "times are plain numbers");
  assert.deepEqual(Object.keys(seen.event.vector), ["alice"], "vectors are plain objects");
  assert.equal(seen.message.from, 0);
  assert.equal(seen.later[0].id, 2);
  assert.equal(seen.hash, seen.again, "back and forth is straight on");
  assert.match(seen.ended, /\.$/);
  assert.equal(seen.all + seen.taken, seen.turn);
  assert.ok(seen.claims.every((claim) => claim.says && claim.holds !== undefined));
});

then("a script acts by hand, and a link carries what it did", async ({ page }) => {
  const { before, after, lost } = await page.evaluate(async () => {
    const { Lightcone } = (await import(new URL("lightcone.js", location.href).href));
    const run = new Lightcone("crossed-letters");
    run.step(1);
    run.act({ act: "drop", message: run.inFlight()[0] });
    run.step(3);
    const copy = new Lightcone(run.link);
    return { before: run.traceHash, after: copy.traceHash, lost: copy.messages()[0].state };
  });
  assert.equal(after, before);
  assert.equal(lost, "lost");
});

then("the page and a script see the same run", async ({ page }) => {
  await scene(page, "last-write-wins");
  await step(page, 5);
  const { hash, fragment } = await share(page);
  const theirs = await page.evaluate(async (link) => new (await import(new URL("lightcone.js", location.href).href)).Lightcone(link).traceHash, fragment);
  assert.equal(theirs, hash);
});

then("what a script gets wrong is an error with place, value and way out", async ({ page }) => {
  const errors = await page.evaluate(async () => {
    const { Lightcone } = (await import(new URL("lightcone.js", location.href).href));
    const run = new Lightcone("crossed-letters");
    const attempts = [
      () => new Lightcone("nowhere"),
      () => new Lightcone("#v1:AAAA"),
      () => new Lightcone("telemetry", "lucky"),
      () => run.act({ act: "fly" }),
      () => run.act({ act: "crash" }),
      () => run.act({ act: "crash", node: 77 }),
      () => run.act({ act: "drop", message: { from: 0, to: 1, nth: 9 } }),
      () => run.act("crash"),
      () => run.act({ act: "drop", message: run.messages()[0] }),
    ];
    return attempts.map((attempt) => {
      try {
        attempt();
        return "no error";
      } catch (error) {
        return `${error.constructor.name}: ${error.message}`;
      }
    });
  });
  const expected = [
    /there is no simulation "nowhere"; choose one of /,
    /damaged/,
    /"lucky" is not a whole number/,
    /there is no act "fly"; choose one of assume/,
    /`node` must be a whole number/,
    /77/,
    /message/,
    /an act is an object/,
    /one of `inFlight\(\)`/,
  ];
  assert.equal(errors.length, expected.length);
  expected.forEach((pattern, place) => {
    assert.match(errors[place], pattern);
    assert.match(errors[place], /^Error: /);
  });
});

then("the address of a lesson's step opens its scene", async ({ page }) => {
  const ends = await page.evaluate(async () => {
    const { Lightcone } = (await import(new URL("lightcone.js", location.href).href));
    return [new Lightcone("thruster"), new Lightcone(`${location.origin}/#thruster/2`)].map((run) => run.step(20) && run.traceHash);
  });
  assert.equal(ends[0], ends[1]);
});

then("a script turns a scene's own dials, and is told when its run was freed", async ({ page }) => {
  const [sent, why] = await page.evaluate(async () => {
    const { Lightcone } = await import(new URL("lightcone.js", location.href).href);
    const run = new Lightcone("crossed-letters", null, { "crossed-letters.later": 7_000_000 });
    run.step(2);
    const [alice, bob] = run.events();
    run.free();
    return [bob.true_ns - alice.true_ns, await (async () => run.step(1))().catch(({ message }) => message)];
  });
  assert.equal(sent, 7_000_000);
  assert.match(why, /was freed/);
});

/** A course page of its own, below the same host, whose script drives a run. */
const COURSE = `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Week 3</title><link rel="icon" href="data:,"></head>
<body><main><h1>Week 3</h1><ol></ol></main><script type="module">
  import init, { Lightcone } from "/course/week-3/lightcone/lightcone.js";
  await init();
  const run = new Lightcone("crossed-letters");
  run.step(1);
  run.act({ act: "drop", message: run.inFlight()[0] });
  run.step(1e6);
  run.seek(3);
  for (const event of run.events()) {
    const row = document.createElement("li");
    row.textContent = event.label + " " + event.lamport;
    document.querySelector("ol").append(row);
  }
  globalThis.seen = { hash: run.traceHash, link: run.link, turn: run.turn, lost: run.messages()[0].state, ended: run.ended };
  document.body.dataset.done = "yes";
</script></body></html>`;

pageTest("a course page loads the module for its class and draws what it wants", { html: COURSE, waitFor: "[data-done]" }, async ({ page, another }) => {
  const seen = await page.evaluate(() => globalThis.seen);
  assert.equal(seen.turn, 3);
  assert.equal(seen.lost, "lost");
  assert.match(seen.hash, /^[0-9a-f]{64}$/);
  await eventually.ok(async () => (await page.locator("li").count()) >= 3);
  await eventually.equal(() => page.locator(".app, .lesson, dialog").count(), 0, "the page's own parts are not drawn there");
  const opened = await another({ hash: seen.link });
  assert.equal((await share(opened)).hash, seen.hash, "the page opens the script's link at the same place");
});
