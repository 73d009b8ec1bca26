import fc from "fast-check";

// A commit must pass or fail the same way in every run. Set PROPERTY_SEED to try other inputs.
fc.configureGlobal({ seed: Number(process.env["PROPERTY_SEED"] ?? 1) });
